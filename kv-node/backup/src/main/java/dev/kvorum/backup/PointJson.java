package dev.kvorum.backup;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.kvorum.core.backup.log.LogFile;
import dev.kvorum.core.backup.log.Point;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.lane.log.Deletions;
import dev.kvorum.core.ring.Feature;
import java.io.IOException;
import java.util.HexFormat;

/** The stored form of a manifest of the change log. Every later release must read it. */
final class PointJson {

    private PointJson() {}

    static byte[] write(String clusterId, Point point) {
        return SealedJson.write(out -> {
            out.writeNumberField("featureLevel", point.featureLevel());
            out.writeStringField("clusterId", clusterId);
            out.writeStringField("name", point.name().toString());
            ManifestJson.writeList("files", point.files(), PointJson::writeFile, out);
            ManifestJson.writeList("deletions", point.deletions(), PointJson::writeDeletions, out);
            ManifestJson.writeBuckets(point.buckets(), point.featureLevel(), out);
        });
    }

    /** The name is inside too, because a restore trusts what it says, and a file can be renamed. */
    static Point read(String clusterId, PointName name, SealedJson in) throws IOException {
        int featureLevel = in.known("featureLevel", Feature.KNOWN_LEVEL);
        String ownCluster = in.text("clusterId");
        String ownName = in.text("name");
        if (!ownCluster.equals(clusterId) || !ownName.equals(name.toString())) {
            throw new IOException("it was written as " + ownName + " of cluster " + ownCluster);
        }
        return new Point(
                name,
                in.list("files", PointJson::readFile),
                in.list("deletions", each -> new Deletions(each.at("bucket").getIntValue(), each.number("keys"))),
                in.list("buckets", bucket -> ManifestJson.readBucket(bucket, featureLevel)),
                featureLevel);
    }

    private static void writeFile(LogFile file, JsonGenerator out) throws IOException {
        out.writeStringField("attempt", HexFormat.of().toHexDigits(file.attempt()));
        ManifestJson.writeFile(file.stored(), out);
        out.writeStringField("keyId", file.keyId());
    }

    private static LogFile readFile(SealedJson in) throws IOException {
        return new LogFile(
                HexFormat.fromHexDigitsToLong(in.text("attempt")), ManifestJson.readFile(in), in.text("keyId"));
    }

    private static void writeDeletions(Deletions deletions, JsonGenerator out) throws IOException {
        out.writeNumberField("bucket", deletions.bucket());
        out.writeNumberField("keys", deletions.keys());
    }
}

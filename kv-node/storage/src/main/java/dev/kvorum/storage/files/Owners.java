package dev.kvorum.storage.files;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Which node and which volume id a data directory has, according to each of its files {@code identity}, {@code commit}
 * and {@code starts}. All three hold the ids, so that these are still known when one file is lost or was copied from
 * another directory. Empty stands for a file that is missing or damaged.
 */
public record Owners(Optional<Identity> identity, Optional<Identity> commit, Optional<Identity> starts) {

    /**
     * Decides the volume's identity by a vote among its files {@code identity}, {@code commit} and {@code starts}. The
     * volume id that most of them hold wins, together with the node id that was assigned last. Only readable files with
     * the configured node name {@code name} take part. Empty if there is no such file, or on a tie.
     */
    public Optional<Identity> told(String name) {
        Map<String, List<Identity>> byVolume = readable().stream()
                .filter(owner -> owner.name().equals(name))
                .collect(Collectors.groupingBy(Identity::volumeId, LinkedHashMap::new, Collectors.toList()));
        int most = byVolume.values().stream().mapToInt(List::size).max().orElse(0);
        List<List<Identity>> leading =
                byVolume.values().stream().filter(same -> same.size() == most).toList();
        return leading.size() == 1
                ? leading.getFirst().stream().max(Comparator.comparingInt(Identity::adoptions))
                : Optional.empty();
    }

    /**
     * Detects a volume that belongs to another node, and returns that node's name. Empty if a readable file has the
     * given {@code name}, or if no file is readable.
     */
    public Optional<String> otherName(String name) {
        List<Identity> readable = readable();
        return readable.stream().anyMatch(owner -> owner.name().equals(name))
                ? Optional.empty()
                : readable.stream().map(Identity::name).findFirst();
    }

    /**
     * Describes the first of the files {@code identity}, {@code commit} and {@code starts} that is missing, damaged, or
     * comes from another volume. Empty if all three are in order.
     *
     * @param told the ids on which most of these files agree; if it is empty, every file counts as faulty
     */
    public Optional<Damage> flaw(Optional<Identity> told) {
        Map<String, Optional<Identity>> files = new LinkedHashMap<>();
        files.put(StoreFiles.IDENTITY, identity);
        files.put(StoreFiles.COMMIT, commit);
        files.put(StoreFiles.STARTS, starts);
        return files.entrySet().stream()
                .flatMap(file -> flaw(file.getKey(), file.getValue(), told).stream())
                .findFirst();
    }

    private static Optional<Damage> flaw(String file, Optional<Identity> says, Optional<Identity> told) {
        if (says.isEmpty()) {
            return Optional.of(new Damage(file, "is missing or damaged"));
        }
        boolean same =
                told.isPresent() && told.get().volumeId().equals(says.get().volumeId());
        return same ? Optional.empty() : Optional.of(new Damage(file, "belongs to another volume"));
    }

    private List<Identity> readable() {
        return List.of(identity, commit, starts).stream()
                .flatMap(Optional::stream)
                .toList();
    }
}

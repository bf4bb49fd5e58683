package dev.kvorum.core.redis.geo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SearchPropertyTest {

    private final MemoryRedis redis = MemoryRedis.led();
    private final SplittableRandom luck = new SplittableRandom(1);
    private final List<GeoPoint> places = new ArrayList<>();

    @Test
    void aSearchFindsWhatMeasuringEveryMemberFinds() {
        fill(3_000);
        for (int round = 0; round < 100; round++) {
            GeoPoint centre = anywhere();
            int kilometres = luck.nextInt(1, 2_000);
            boolean isCircle = luck.nextBoolean();
            Area area = new Area(isCircle, kilometres, isCircle ? kilometres : 300, Unit.KM);
            List<Answer> within = IntStream.range(0, places.size())
                    .filter(number ->
                            area.metresWithin(centre, places.get(number)).isPresent())
                    .boxed()
                    .sorted(Comparator.comparingDouble(number -> centre.metresTo(places.get(number))))
                    .map(number -> Answer.bulk("place" + number))
                    .toList();
            String shape = isCircle ? "BYRADIUS " + kilometres : "BYBOX " + 2 * kilometres + " 600";
            assertThat(redis.ask("GEOSEARCH g FROMLONLAT " + centre.longitude() + " " + centre.latitude() + " " + shape
                            + " km ASC"))
                    .isEqualTo(Answer.array(within));
        }
    }

    @Test
    void aSmallAreaOrAnyFewMembersLoadFewOfManyPages() {
        fill(20_000);
        assertThat(((Answer.Array) redis.ask("GEORADIUS_RO g 0 0 30000 km")).elements())
                .hasSize(20_000);
        assertThat(redis.loads).isGreaterThan(100);
        assertThat(List.of("GEORADIUS_RO g 10 50 300 km ASC", "GEORADIUS_RO g 0 0 30000 km COUNT 5 ANY"))
                .allSatisfy(command -> {
                    assertThat(((Answer.Array) redis.ask(command)).elements()).isNotEmpty();
                    assertThat(redis.loads).isLessThan(16);
                });
    }

    @Test
    void inResp3PositionsAreDoublesAndDistancesAreStrings() {
        redis.ask("GEOADD g 13.361389 38.115556 Palermo");
        Words search = Words.of("GEORADIUS", "g", "15", "37", "200", "km", "WITHDIST", "WITHCOORD");
        Answer position = Answer.array(Answer.real(13.361389338970184), Answer.real(38.1155563954963));
        assertThat(redis.call(new Words(search.all(), 3)))
                .isEqualTo(Answer.array(Answer.array(Answer.bulk("Palermo"), Answer.bulk("190.4424"), position)));
    }

    @Test
    void scoresThatAreNoGeohashesStillHaveAPosition() {
        redis.ask("ZADD g -inf a inf b -1 c 0.5 d 1e300 e");
        assertThat(List.of(
                        "GEOPOS g a b c d e", "GEOHASH g a b c d e", "GEODIST g a b", "GEORADIUSBYMEMBER g b 1e-320 m"))
                .allSatisfy(command -> assertThat(redis.ask(command)).isNotInstanceOf(Answer.Failure.class));
    }

    private void fill(int count) {
        while (places.size() < count) {
            StringBuilder command = new StringBuilder("GEOADD g");
            for (int left = 1_000; left > 0; left--) {
                GeoPoint place = anywhere();
                command.append(" " + place.longitude() + " " + place.latitude() + " place" + places.size());
                places.add(GeoPoint.ofScore(place.score()));
            }
            assertThat(redis.ask(command.toString())).isEqualTo(Answer.integer(1_000));
        }
    }

    private GeoPoint anywhere() {
        return new GeoPoint(luck.nextDouble(-180, 180), luck.nextDouble(-70, 70));
    }
}

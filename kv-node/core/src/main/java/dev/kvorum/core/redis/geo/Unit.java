package dev.kvorum.core.redis.geo;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.math.BigDecimal;

/** A unit of length. */
enum Unit {
    M(1),
    KM(1_000),
    FT(0.3048),
    MI(1_609.34);

    final double metres;

    Unit(double metres) {
        this.metres = metres;
    }

    static Unit read(Words words, int at) {
        for (Unit unit : values()) {
            if (words.is(at, unit.name())) {
                return unit;
            }
        }
        throw new CommandError("ERR unsupported unit provided. please use M, KM, FT, MI");
    }

    /** A distance in this unit, with four decimals. It is a string in RESP3 too. */
    Answer answer(double distanceMetres) {
        return Answer.bulk(BigDecimal.valueOf((long) Math.rint(distanceMetres / metres * 10_000), 4)
                .toPlainString());
    }
}

package dev.kvorum.server.http;

import dev.kvorum.server.web.Refused;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A parameter of {@code /v1/capacity}, with its range. Cores are counted in thousandths. */
enum Figure {
    KEYS("0", "1T"),
    KEY_BYTES("0", "1Ki"),
    VALUE_BYTES("0", "1Gi"),
    OPS("0", "1G"),
    WRITE_PERCENT("0", "100"),
    VOLUME("1Mi", "1Pi"),
    CORES("10m", "1024"),
    ZONES("1", "18"),
    FACTOR("1", "7"),
    /** The only one that is never measured: without it, traffic is spread over the estimated nodes. */
    NODES("1", "100k");

    private static final Pattern AMOUNT =
            Pattern.compile("(?i)(\\d{1,19}(?:\\.\\d{1,9})?(?:e\\+?\\d{1,2})?) ?([kmgtp]i?|)b?");

    private final String least;
    private final String most;

    Figure(String least, String most) {
        this.least = least;
        this.most = most;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    long most() {
        return amount(most).longValueExact();
    }

    long parse(String text) {
        BigDecimal amount = amount(text.strip());
        if (amount.compareTo(amount(least)) < 0 || amount.compareTo(amount(most)) > 0) {
            throw refusal(text, "use " + least + " to " + most);
        }
        if (this != CORES && text.strip().matches("\\d+\\.\\d{3}")) {
            throw refusal(text, "leave out the separator of thousands");
        }
        return amount.setScale(0, RoundingMode.CEILING).longValueExact();
    }

    String text(long amount) {
        return BigDecimal.valueOf(amount, this == CORES ? 3 : 0)
                .stripTrailingZeros()
                .toPlainString();
    }

    private BigDecimal amount(String text) {
        Matcher parts = AMOUNT.matcher(text);
        if (!parts.matches()) {
            throw refusal(text, "use a number without separators, such as 2500, 1e9, 1.5M or 200Gi");
        }
        BigDecimal number = new BigDecimal(parts.group(1));
        String unit = parts.group(2).toLowerCase(Locale.ROOT);
        if (this == CORES && unit.equals("m")) {
            return number;
        }
        int power = unit.isEmpty() ? 0 : 1 + "kmgtp".indexOf(unit.charAt(0));
        return number.multiply(
                        BigDecimal.valueOf(unit.endsWith("i") ? 1_024 : 1_000).pow(power))
                .movePointRight(this == CORES ? 3 : 0);
    }

    private Refused refusal(String text, String advice) {
        return Refused.badRequest("parameter " + word() + " is \"" + text + "\"; " + advice);
    }
}

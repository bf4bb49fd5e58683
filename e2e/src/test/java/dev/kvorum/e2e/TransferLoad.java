package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.LoadDriver;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;

/**
 * Moves amounts between accounts without hash tags, by a script. Each transfer has an idempotency key, so that it
 * counts once even if it is retried, and the balances are known exactly.
 */
final class TransferLoad implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final String SCRIPT =
            "return redis.call('DECRBY', KEYS[1], ARGV[1]) .. ' ' .. redis.call('INCRBY', KEYS[2], ARGV[1])";

    private final RetryingClient client;
    private final long[] balances = new long[32];
    private final SplittableRandom random = new SplittableRandom(1);
    private final LoadDriver driver = LoadDriver.onPlatformThreads();
    private int transfers;

    TransferLoad(RetryingClient client) {
        this.client = client;
        driver.repeat(1, PAUSE, (_, _) -> transfer());
    }

    private void transfer() throws IOException {
        int from = random.nextInt(balances.length);
        int to = (from + random.nextInt(1, balances.length)) % balances.length;
        int amount = random.nextInt(1, 1_000);
        balances[from] -= amount;
        balances[to] += amount;
        String id = "transfer-" + transfers++;
        String[] words = {"KV.ONCE", id, "EVAL", SCRIPT, "2", "account-" + from, "account-" + to, "" + amount};
        assertThat(client.call(transfers, words).text())
                .as("the balances after %s", id)
                .isEqualTo(balances[from] + " " + balances[to]);
    }

    /** Stops, checks that no transfer failed twice and that each balance is right, and returns their number. */
    int endUnharmed() throws IOException {
        driver.close();
        for (int account = 0; account < balances.length; account++) {
            String balance = client.call(account, "GET", "account-" + account).text();
            assertThat(balance == null ? 0 : Long.parseLong(balance))
                    .as("account %d", account)
                    .isEqualTo(balances[account]);
        }
        assertThat(transfers).isGreaterThan(balances.length);
        return transfers;
    }

    @Override
    public void close() {
        driver.abort();
    }
}

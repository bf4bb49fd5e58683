package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.Shell;
import java.io.File;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;

/** Headless Chromium. It and its driver come from the {@code PATH}, so Selenium downloads nothing. */
final class Browser implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final List<String> FLAGS = List.of(
            "--headless",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--disable-dev-shm-usage",
            "--no-proxy-server",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
            "--force-prefers-reduced-motion",
            "--window-size=1280,1000");

    private final ChromeDriver driver;

    Browser() {
        ChromeOptions options =
                new ChromeOptions().setBinary(program("chromium")).addArguments(FLAGS);
        if (Shell.run("id", "-u").out().strip().equals("0")) {
            options.addArguments("--no-sandbox");
        }
        var service = new ChromeDriverService.Builder().usingDriverExecutable(program("chromedriver"));
        driver = new ChromeDriver(service.withTimeout(LIMIT).build(), options);
        driver.manage().timeouts().implicitlyWait(LIMIT);
    }

    static boolean isInstalled() {
        return Shell.has("chromium") && Shell.has("chromedriver");
    }

    void open(String address) {
        driver.get(address);
    }

    WebElement find(String selector) {
        return driver.findElement(By.cssSelector(selector));
    }

    /** The text of all such elements, read in one step because the page keeps changing. */
    String text(String selector) {
        return String.valueOf(driver.executeScript(
                "return [...document.querySelectorAll(arguments[0])].map(each => each.textContent).join('|')",
                selector));
    }

    void awaitText(String selector, String... parts) {
        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(text(selector))
                        .as("%s of: %s", selector, text("body"))
                        .contains(parts));
    }

    /** Errors of scripts, and what the page's policy has blocked. */
    List<String> errors() {
        return driver.manage().logs().get("browser").getAll().stream()
                .map(LogEntry::getMessage)
                .filter(message -> message.matches("(?s).*(Uncaught|Content Security Policy|Trusted).*"))
                .toList();
    }

    @Override
    public void close() {
        driver.quit();
    }

    private static File program(String name) {
        return Shell.find(name).orElseThrow().toFile();
    }
}

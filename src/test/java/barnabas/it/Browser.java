package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.openqa.selenium.By;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** Headless Chromium with its own profile, controlled by chromedriver. */
public final class Browser implements AutoCloseable {
    private static final Duration LOADED_WITHIN = Duration.ofSeconds(60);
    private static final String SCREENSHOTS = System.getProperty("console.screenshots", "");
    private static final int DESK_WIDTH = 1280;
    private static final int DESK_HEIGHT = 900;
    private static final int PHONE_WIDTH = 375;
    private static final int PHONE_HEIGHT = 844;

    /** Selenium warns about each Chromium that is newer than itself, because of features that are not used here. */
    private static final Logger DRIVER_LOG = Logger.getLogger("org.openqa.selenium");

    private final Path profile;
    private final ChromeDriver driver;

    private Browser(Path profile, ChromeDriver driver) {
        this.profile = profile;
        this.driver = driver;
    }

    /** The names of the programs that are missing on this machine's path. */
    public static List<String> missing() {
        return List.of("chromium", "chromedriver").stream()
                .filter(name -> found(name).isEmpty())
                .toList();
    }

    private static Optional<File> found(String name) {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> new File(folder, name))
                .filter(File::canExecute)
                .findFirst();
    }

    public static Browser start() {
        try {
            DRIVER_LOG.setLevel(Level.SEVERE);
            Path profile = Files.createTempDirectory("barnabas-browser-");
            LoggingPreferences logs = new LoggingPreferences();
            logs.enable(LogType.BROWSER, Level.ALL);
            ChromeOptions options = new ChromeOptions();
            options.setBinary(found("chromium").orElseThrow());
            options.setCapability(ChromeOptions.LOGGING_PREFS, logs);
            options.addArguments(
                    "--headless",
                    "--no-sandbox",
                    "--disable-gpu",
                    "--disable-quic",
                    "--no-first-run",
                    "--disable-background-networking",
                    "--disable-component-update",
                    "--disable-sync",
                    "--user-data-dir=" + profile);
            ChromeDriverService service = new ChromeDriverService.Builder()
                    .usingDriverExecutable(found("chromedriver").orElseThrow())
                    .usingAnyFreePort()
                    .build();
            ChromeDriver driver = new ChromeDriver(service, options);
            driver.manage().timeouts().pageLoadTimeout(LOADED_WITHIN);
            Browser browser = new Browser(profile, driver);
            browser.desk(false);
            return browser;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Uses the screen size of a desktop, with light or dark colours. */
    public void desk(boolean dark) {
        screen(DESK_WIDTH, DESK_HEIGHT, false, dark);
    }

    public void phone(boolean dark) {
        screen(PHONE_WIDTH, PHONE_HEIGHT, true, dark);
    }

    private void screen(int width, int height, boolean mobile, boolean dark) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", mobile));
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
    }

    /** Opens a page, and returns when it is loaded with its files. */
    public void open(String url) {
        driver.get(url);
    }

    /** Opens a page in a new tab, which hides the former one, or in a new window, which does not. Returns its handle. */
    public String open(WindowType type, String url) {
        driver.switchTo().newWindow(type).get(url);
        return driver.getWindowHandle();
    }

    /** The handle of the present tab. */
    public String tab() {
        return driver.getWindowHandle();
    }

    public void switchTo(String tab) {
        driver.switchTo().window(tab);
    }

    /** Closes all other tabs. */
    public void keepOnly(String tab) {
        for (String other : driver.getWindowHandles()) {
            if (!other.equals(tab)) {
                driver.switchTo().window(other).close();
            }
        }
        switchTo(tab);
    }

    /** Whether the page gets new events or messages. */
    public boolean hasOpenStream() {
        return ask("document.querySelector('[data-stream][data-open]') !== null")
                .equals(true);
    }

    public String title() {
        return driver.getTitle();
    }

    public String url() {
        return driver.getCurrentUrl();
    }

    /**
     * The texts of all matching elements. They are read in one step, because the page replaces parts of itself at any
     * time.
     */
    @SuppressWarnings("unchecked")
    public List<String> texts(String css) {
        return (List<String>) driver.executeScript(
                "return [...document.querySelectorAll(arguments[0])].map(e => e.innerText.replace(/\\s+/g, ' ').trim())",
                css);
    }

    /** Types keys into the element that has the focus. */
    public void type(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    public WebElement find(String css) {
        return driver.findElement(By.cssSelector(css));
    }

    /** Replaces the text of a field. */
    public void fill(String css, String text) {
        find(css).clear();
        find(css).sendKeys(text);
    }

    /** Clicks a link or the button of a form, and returns when the next page is loaded. */
    public void follow(String css) {
        ask("window.isFormerPage = true");
        find(css).click();
        await("the next page is loaded")
                .pollInterval(Duration.ofMillis(20))
                .ignoreException(WebDriverException.class)
                .until(() -> ask("!window.isFormerPage && document.readyState === 'complete'")
                        .equals(true));
    }

    public WebElement focused() {
        return driver.switchTo().activeElement();
    }

    /** Evaluates a JavaScript expression in the page. The content security policy does not apply to drivers. */
    public Object ask(String expression) {
        return driver.executeScript("return " + expression);
    }

    /**
     * The browser's messages since the last call: script errors, violations of the content security policy, missing
     * files.
     */
    public List<String> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
                .map(LogEntry::getMessage)
                .toList();
    }

    /**
     * Checks that the page is not wider than the screen. {@code -Dconsole.screenshots=FOLDER} also saves it in light
     * and dark colours, and for the width of a phone.
     */
    public void photograph(String name) throws IOException {
        for (boolean dark : List.of(false, true)) {
            desk(dark);
            checkAndSave(dark ? name + "-dark" : name);
        }
        phone(false);
        checkAndSave(name + "-phone");
        desk(false);
    }

    private void checkAndSave(String name) throws IOException {
        assertThat((Long) ask("document.documentElement.scrollWidth - document.documentElement.clientWidth"))
                .as("pixels that %s is too wide", name)
                .isLessThanOrEqualTo(0);
        if (!SCREENSHOTS.isEmpty()) {
            Map<String, Object> image =
                    driver.executeCdpCommand("Page.captureScreenshot", Map.of("captureBeyondViewport", true));
            Path folder = Files.createDirectories(Path.of(SCREENSHOTS));
            Files.write(folder.resolve(name + ".png"), Base64.getDecoder().decode((String) image.get("data")));
        }
    }

    @Override
    public void close() {
        driver.quit();
        try (var files = Files.walk(profile)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException stillWriting) {
            profile.toFile().deleteOnExit();
        }
    }
}

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * What the command line calls instead of the JDK's methods of the same names. Those make serializable comparators,
 * which no archive keeps, compile a pattern at each call, and find a resource by searching every module and then
 * indexing all of our jar.
 */
public final class QuickCalls {

	/** Copies of our own resources, beside the main jar. */
	static final String RESOURCES = "resources.jar";
	static final String OWN = "org/clusterwright/";
	private static final int MOST_PATTERNS = 1000;
	private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();

	private QuickCalls() {
	}

	public static <T, U extends Comparable<? super U>> Comparator<T> comparing(Function<T, U> key) {
		return (one, other) -> key.apply(one).compareTo(key.apply(other));
	}

	public static <T, U> Comparator<T> comparing(Function<T, U> key, Comparator<U> order) {
		return (one, other) -> order.compare(key.apply(one), key.apply(other));
	}

	public static <T> Comparator<T> comparingInt(ToIntFunction<T> key) {
		return (one, other) -> Integer.compare(key.applyAsInt(one), key.applyAsInt(other));
	}

	public static <T> Comparator<T> comparingLong(ToLongFunction<T> key) {
		return (one, other) -> Long.compare(key.applyAsLong(one), key.applyAsLong(other));
	}

	public static <T> Comparator<T> comparingDouble(ToDoubleFunction<T> key) {
		return (one, other) -> Double.compare(key.applyAsDouble(one), key.applyAsDouble(other));
	}

	public static <T> Comparator<T> thenComparing(Comparator<T> first, Comparator<T> second) {
		return (one, other) -> {
			int order = first.compare(one, other);
			return order != 0 ? order : second.compare(one, other);
		};
	}

	public static <T, U extends Comparable<? super U>> Comparator<T> thenComparing(Comparator<T> first,
			Function<T, U> key) {
		return thenComparing(first, comparing(key));
	}

	public static <T, U> Comparator<T> thenComparing(Comparator<T> first, Function<T, U> key, Comparator<U> order) {
		return thenComparing(first, comparing(key, order));
	}

	public static <T> Comparator<T> thenComparingInt(Comparator<T> first, ToIntFunction<T> key) {
		return thenComparing(first, comparingInt(key));
	}

	public static <T> Comparator<T> thenComparingLong(Comparator<T> first, ToLongFunction<T> key) {
		return thenComparing(first, comparingLong(key));
	}

	public static boolean matches(String text, String regex) {
		return pattern(regex).matcher(text).matches();
	}

	public static String replaceAll(String text, String regex, String replacement) {
		return pattern(regex).matcher(text).replaceAll(replacement);
	}

	public static String replaceFirst(String text, String regex, String replacement) {
		return pattern(regex).matcher(text).replaceFirst(replacement);
	}

	private static Pattern pattern(String regex) {
		Pattern pattern = PATTERNS.get(regex);
		if (pattern == null) {
			pattern = Pattern.compile(regex);
			// Some are made of a design's names, and the language server runs for days.
			if (PATTERNS.size() >= MOST_PATTERNS) {
				PATTERNS.clear();
			}
			PATTERNS.put(regex, pattern);
		}
		return pattern;
	}

	public static InputStream getResourceAsStream(Class<?> beside, String name) {
		String folder = beside.getPackageName().replace('.', '/');
		String path = name.startsWith("/") ? name.substring(1) : folder.concat("/").concat(name);
		boolean own = beside.getProtectionDomain() == QuickCalls.class.getProtectionDomain();
		return own && path.startsWith(OWN) && Copies.JAR != null ? copy(path) : beside.getResourceAsStream(name);
	}

	public static InputStream getResourceAsStream(ClassLoader loader, String path) {
		InputStream copy = Copies.JAR == null ? null : copy(path);
		return copy != null ? copy : loader.getResourceAsStream(path);
	}

	private static InputStream copy(String path) {
		ZipEntry entry = Copies.JAR.getEntry(path);
		if (entry == null) {
			return null;
		}
		try (InputStream in = Copies.JAR.getInputStream(entry)) {
			byte[] content = new byte[(int) entry.getSize()];
			return new ByteArrayInputStream(content, 0, in.readNBytes(content, 0, content.length));
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	private static final class Copies {

		/** Null if somebody has taken the main jar elsewhere. */
		static final ZipFile JAR = open();

		private static ZipFile open() {
			try {
				File main = new File(QuickCalls.class.getProtectionDomain().getCodeSource().getLocation().toURI());
				return new ZipFile(new File(main.getParentFile(), RESOURCES));
			} catch (IOException | URISyntaxException | IllegalArgumentException e) {
				return null;
			}
		}
	}
}

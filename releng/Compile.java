import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Compiles bundles, each on those before it: only the sources that changed, and those that use a class whose signatures changed. For releng/loop and releng/ui-loop.
 * <p>
 * {@code java releng/Compile.java OUT LIBRARIES BUNDLE...} puts the classes of a bundle into OUT/NAME, with its resources, and leaves the compiler's messages on standard error.
 */
final class Compile {
	private static final String STATE = ".compiled";
	private static final Pattern OURS = Pattern.compile("org/clusterwright/[\\w/$]+");
	/** A class file does not always name the class that a constant was copied from, so the source is searched too. */
	private static final Pattern CONSTANT = Pattern.compile("\\b([A-Z]\\w*)\\.[A-Z][A-Z0-9_]*\\b");

	/**
	 * A class of a source.
	 *
	 * @param signatures what others see of it, as a number
	 * @param constants  the values that the compiler copies into others, as a number
	 * @param parents    its superclass and interfaces
	 * @param uses       which of our classes it names, and the simple names of those whose constants its source names
	 */
	record Made(String name, int signatures, int constants, Set<String> parents, Set<String> uses) {
	}

	/** What is known of a source since it was compiled; {@code seen} is what it saw of other classes, as a number. */
	record Source(long time, long size, int seen, List<Made> classes) {
	}

	private final Path out;
	private final String libraries;
	private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
	/** Of all classes so far. */
	private final Map<String, Made> all = new HashMap<>();
	/** By simple name, then by full name. */
	private final Map<String, Map<String, Integer>> constants = new HashMap<>();

	private Compile(Path out, String libraries) throws IOException {
		this.out = out;
		this.libraries = libraries;
		Files.createDirectories(out);
	}

	public static void main(String[] args) throws IOException {
		Compile compile = new Compile(Path.of(args[0]), args[1]);
		List<Path> before = new ArrayList<>();
		for (String bundle : Arrays.copyOfRange(args, 2, args.length)) {
			Path classes = compile.out.resolve(Path.of(bundle).getFileName());
			if (!compile.bundle(Path.of(bundle), classes, before)) {
				System.exit(1);
			}
			before.add(0, classes);
		}
	}

	private boolean bundle(Path bundle, Path classes, List<Path> before) throws IOException {
		Files.createDirectories(classes);
		Map<String, Source> known = read(classes.resolve(STATE));
		if (known.isEmpty()) {
			deleteAll(classes);
		}
		Map<String, Path> sources = sources(bundle, classes);
		for (String gone : known.keySet().stream().filter(s -> !sources.containsKey(s)).toList()) {
			remove(known.remove(gone).classes(), classes);
		}
		known.values().forEach(this::note);
		Set<String> stale = new TreeSet<>();
		for (Map.Entry<String, Path> source : sources.entrySet()) {
			Source was = known.get(source.getKey());
			if (was == null || was.time() != Files.getLastModifiedTime(source.getValue()).toMillis() || was.size() != Files.size(source.getValue())) {
				stale.add(source.getKey());
			}
		}
		addUsers(known, stale);
		while (!stale.isEmpty()) {
			Map<String, List<Made>> made = compile(stale, classes, before);
			if (made == null) {
				// The next run begins with these again.
				stale.forEach(s -> known.computeIfPresent(s, (name, was) -> new Source(0, 0, 0, was.classes())));
				write(classes.resolve(STATE), known);
				return false;
			}
			for (String source : stale) {
				List<Made> now = made.getOrDefault(source, List.of());
				Source was = known.get(source);
				if (was != null) {
					remove(was.classes().stream().filter(c -> now.stream().noneMatch(n -> n.name().equals(c.name()))).toList(), classes);
				}
				known.put(source, new Source(Files.getLastModifiedTime(sources.get(source)).toMillis(), Files.size(sources.get(source)), 0, now));
				note(known.get(source));
			}
			for (String source : stale) {
				known.computeIfPresent(source, (name, was) -> new Source(was.time(), was.size(), seen(was), was.classes()));
			}
			stale = new TreeSet<>();
			addUsers(known, stale);
		}
		write(classes.resolve(STATE), known);
		return true;
	}

	private static Map<String, Path> sources(Path bundle, Path classes) throws IOException {
		Map<String, Path> sources = new TreeMap<>();
		for (String folder : List.of("src", "src-gen", "emf-gen")) {
			Path root = bundle.resolve(folder);
			if (Files.isDirectory(root)) {
				try (Stream<Path> files = Files.walk(root)) {
					for (Path file : files.filter(Files::isRegularFile).toList()) {
						if (file.toString().endsWith(".java")) {
							sources.put(file.toString(), file);
						} else if (!file.toString().endsWith(".mwe2")) {
							copy(file, classes.resolve(root.relativize(file)));
						}
					}
				}
			}
		}
		return sources;
	}

	private void note(Source source) {
		for (Made made : source.classes()) {
			all.put(made.name(), made);
			if (made.constants() != List.of().hashCode()) {
				String simpleName = made.name().substring(Math.max(made.name().lastIndexOf('/'), made.name().lastIndexOf('$')) + 1);
				constants.computeIfAbsent(simpleName, n -> new HashMap<>()).put(made.name(), made.constants());
			}
		}
	}

	private int seen(Source source) {
		int seen = 0;
		for (Made made : source.classes()) {
			for (String used : made.uses()) {
				seen = 31 * seen + signatures(used) + constants.getOrDefault(used, Map.of()).hashCode();
			}
		}
		return seen;
	}

	/** Includes its parents, since a call to an inherited method names only the child. */
	private int signatures(String name) {
		Made made = all.get(name);
		return made == null ? 0 : made.signatures() + made.constants() + 31 * made.parents().stream().mapToInt(this::signatures).sum();
	}

	private void addUsers(Map<String, Source> known, Set<String> stale) {
		known.forEach((source, was) -> {
			if (was.seen() != seen(was)) {
				stale.add(source);
			}
		});
	}

	private void remove(List<Made> gone, Path classes) throws IOException {
		for (Made made : gone) {
			all.remove(made.name());
			Files.deleteIfExists(classes.resolve(made.name() + ".class"));
		}
	}

	private Map<String, List<Made>> compile(Set<String> stale, Path classes, List<Path> before) throws IOException {
		StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
		Map<String, List<Path>> written = new HashMap<>();
		JavaFileManager noting = new ForwardingJavaFileManager<JavaFileManager>(files) {
			@Override
			public JavaFileObject getJavaFileForOutput(Location location, String name, JavaFileObject.Kind kind, FileObject source) throws IOException {
				written.computeIfAbsent(Path.of(source.toUri()).toString(), s -> new ArrayList<>()).add(classes.resolve(name.replace('.', '/') + ".class"));
				return super.getJavaFileForOutput(location, name, kind, source);
			}
		};
		String path = classes + ":" + String.join(":", before.stream().map(Path::toString).toList()) + ":" + libraries;
		List<String> options = List.of("-nowarn", "-proc:none", "-g", "-Xlint:-options", "--release", "25", "-cp", path, "-d", classes.toString(), "-implicit:none");
		OutputStreamWriter messages = new OutputStreamWriter(System.err, StandardCharsets.UTF_8);
		boolean fine = compiler.getTask(messages, noting, null, options, null, files.getJavaFileObjectsFromStrings(stale)).call();
		messages.flush();
		if (!fine) {
			return null;
		}
		Map<String, List<Made>> made = new HashMap<>();
		for (String source : stale) {
			List<Made> own = new ArrayList<>();
			for (Path file : written.getOrDefault(Path.of(source).toAbsolutePath().toString(), List.of())) {
				own.add(new ClassFile(Files.readAllBytes(file)).made());
			}
			if (!own.isEmpty()) {
				CONSTANT.matcher(Files.readString(Path.of(source))).results().forEach(m -> own.getFirst().uses().add(m.group(1)));
			}
			made.put(source, own);
		}
		return made;
	}

	private static void copy(Path from, Path to) throws IOException {
		if (!Files.exists(to) || Files.getLastModifiedTime(to).compareTo(Files.getLastModifiedTime(from)) != 0 || Files.size(to) != Files.size(from)) {
			Files.createDirectories(to.getParent());
			Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
		}
	}

	private static void deleteAll(Path folder) throws IOException {
		try (Stream<Path> files = Files.walk(folder)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				Files.delete(file);
			}
		}
	}

	private static Map<String, Source> read(Path state) throws IOException {
		Map<String, Source> known = new TreeMap<>();
		if (Files.exists(state)) {
			List<Made> classes = List.of();
			for (String line : Files.readAllLines(state)) {
				String[] words = line.split("\t");
				if (words[0].equals("source")) {
					if (words.length < 5) {
						// Written by an earlier form of this program: all is compiled anew.
						return new TreeMap<>();
					}
					classes = new ArrayList<>();
					known.put(words[1], new Source(Long.parseLong(words[2]), Long.parseLong(words[3]), Integer.parseInt(words[4]), classes));
				} else {
					classes.add(new Made(words[1], Integer.parseInt(words[2]), Integer.parseInt(words[3]), names(words, 4), names(words, 5)));
				}
			}
		}
		return known;
	}

	/** In the same order at each run, as the numbers want it. */
	private static Set<String> names(String[] words, int place) {
		return words.length <= place || words[place].isEmpty() ? new TreeSet<>() : new TreeSet<>(List.of(words[place].split(" ")));
	}

	private static void write(Path state, Map<String, Source> known) throws IOException {
		StringBuilder text = new StringBuilder();
		known.forEach((path, source) -> {
			text.append("source\t").append(path).append('\t').append(source.time()).append('\t').append(source.size()).append('\t').append(source.seen()).append('\n');
			source.classes().forEach(c -> text.append("class\t").append(c.name()).append('\t').append(c.signatures()).append('\t').append(c.constants()).append('\t').append(String.join(" ", c.parents())).append('\t').append(String.join(" ", c.uses())).append('\n'));
		});
		Files.writeString(state, text);
	}

	/** As much of a class file as says what others see of it. */
	private static final class ClassFile {
		private static final int PRIVATE = 0x0002;
		private static final int SYNTHETIC = 0x1000;
		private static final Set<String> UNSEEN = Set.of("Code", "SourceFile", "InnerClasses", "NestMembers", "BootstrapMethods", "EnclosingMethod", "NestHost", "MethodParameters");

		private final DataInputStream in;
		private final Object[] constants;
		private final Set<String> uses = new TreeSet<>();
		private final Set<String> parents = new TreeSet<>();
		private final StringBuilder seen = new StringBuilder();
		private final List<String> constantValues = new ArrayList<>();

		ClassFile(byte[] bytes) throws IOException {
			in = new DataInputStream(new ByteArrayInputStream(bytes));
			in.skipNBytes(8);
			constants = new Object[in.readUnsignedShort()];
			for (int i = 1; i < constants.length; i++) {
				int kind = in.readUnsignedByte();
				constants[i] = switch (kind) {
					case 1 -> in.readUTF();
					case 3, 4 -> in.readInt();
					case 5, 6 -> in.readLong();
					case 15 -> in.readUnsignedByte() << 16 | in.readUnsignedShort();
					case 7, 8, 16, 19, 20 -> new int[] { in.readUnsignedShort() };
					default -> new int[] { in.readUnsignedShort(), in.readUnsignedShort() };
				};
				if (constants[i] instanceof String text) {
					Matcher named = OURS.matcher(text);
					while (named.find()) {
						uses.add(named.group());
					}
				}
				if (kind == 5 || kind == 6) {
					i++;
				}
			}
		}

		Made made() throws IOException {
			seen.append(in.readUnsignedShort());
			String name = named(in.readUnsignedShort());
			parents.add(named(in.readUnsignedShort()));
			for (int n = in.readUnsignedShort(); n > 0; n--) {
				parents.add(named(in.readUnsignedShort()));
			}
			seen.append(parents);
			members();
			members();
			attributes();
			uses.remove(name);
			return new Made(name, seen.toString().hashCode(), constantValues.hashCode(), parents, uses);
		}

		private void members() throws IOException {
			List<String> all = new ArrayList<>();
			for (int n = in.readUnsignedShort(); n > 0; n--) {
				int start = seen.length();
				int access = in.readUnsignedShort();
				seen.append(' ').append(access).append(constants[in.readUnsignedShort()]).append(constants[in.readUnsignedShort()]);
				String value = attributes();
				if ((access & (PRIVATE | SYNTHETIC)) == 0) {
					all.add(seen.substring(start));
					if (!value.isEmpty()) {
						constantValues.add(all.getLast() + value);
					}
				}
				seen.setLength(start);
			}
			all.stream().sorted().forEach(seen::append);
		}

		/** Notes what others see of the attributes. @return the value of a constant, else an empty text */
		private String attributes() throws IOException {
			String value = "";
			for (int n = in.readUnsignedShort(); n > 0; n--) {
				String name = (String) constants[in.readUnsignedShort()];
				byte[] content = in.readNBytes(in.readInt());
				if (name.equals("ConstantValue")) {
					value = text((content[0] & 0xFF) << 8 | content[1] & 0xFF);
				} else if (!UNSEEN.contains(name)) {
					seen.append(name);
					// Their numbers are places in the table of constants, which moves with each change.
					for (int i = 0; i + 1 < content.length; i += 2) {
						int place = (content[i] & 0xFF) << 8 | content[i + 1] & 0xFF;
						seen.append(place > 0 && place < constants.length ? text(place) : String.valueOf(place));
					}
				}
			}
			return value;
		}

		private String text(int place) {
			return constants[place] instanceof int[] two ? two.length == 1 && constants[two[0]] instanceof String s ? s : "" : String.valueOf(constants[place]);
		}

		private String named(int place) {
			return place == 0 ? "" : (String) constants[((int[]) constants[place])[0]];
		}
	}
}

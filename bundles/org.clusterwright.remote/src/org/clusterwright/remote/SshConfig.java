package org.clusterwright.remote;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.remote.local.LocalMachine;

/**
 * The user's configuration of OpenSSH, as ssh_config(5) reads it: the first value counts, {@code Include} and {@code Host} with patterns, {@code Match all}, {@code final},
 * {@code host}, {@code originalhost}, {@code user} and {@code localuser}. {@code Match exec} runs no program here and does not match.
 */
public final class SshConfig {
	/** The system property with the account's home, set where {@code user.home} was changed to follow HOME. */
	public static final String ACCOUNT_HOME = "clusterwright.account.home";
	/** Editors on Windows may begin a file with a byte order mark. */
	private static final Pattern LINE = Pattern.compile("\uFEFF?\\s*([A-Za-z0-9]+)(?:\\s*=\\s*|\\s+)(.*?)\\s*");
	/** As OpenSSH has it: a file may include itself. */
	private static final int MOST_INCLUDED = 16;

	/** For all users of this machine. */
	private static final Path SYSTEM = Path.of(LocalMachine.current().ssh().systemFolder());

	private final List<Path> files;
	private final Path home;
	/** Whether the user's agent and this machine's own files count. */
	private final boolean ownMachine;
	private final Map<String, String> options;

	private SshConfig(List<Path> files, Path home, boolean ownMachine, Map<String, String> options) {
		this.files = List.copyOf(files);
		this.home = home;
		this.ownMachine = ownMachine;
		this.options = Map.copyOf(options);
	}

	/** Of the user who runs this, and then of the machine. Like OpenSSH, it looks in the account's home, not in HOME. */
	public static SshConfig ofUser() {
		Path home = Path.of(System.getProperty(ACCOUNT_HOME, System.getProperty("user.home")));
		return new SshConfig(List.of(home.resolve(".ssh/config"), SYSTEM.resolve("ssh_config")), home, true, Map.of());
	}

	/** @param home whose {@code .ssh} has keys and known hosts */
	public static SshConfig of(Path file, Path home) {
		return new SshConfig(List.of(file), home, true, Map.of());
	}

	/** The same user with another file instead of the usual ones. */
	public SshConfig in(Path other) {
		return new SshConfig(List.of(other), home, true, Map.of());
	}

	/** A file that stands for itself: the user's keys, agent and known hosts have no part in it. */
	public static SshConfig alone(Path file) {
		return new SshConfig(List.of(file), file.toAbsolutePath().getParent(), false, Map.of());
	}

	/** With what {@code ssh -o} would say of the host itself, by the keyword. It goes before the files, and does not count for jump hosts. */
	public SshConfig with(Map<String, String> given) {
		return new SshConfig(files, home, ownMachine, given);
	}

	/** Whether the caller, and not a file, has said where the host is. */
	boolean hasGivenAddress() {
		return options.keySet().stream().anyMatch("hostname"::equalsIgnoreCase);
	}

	Path home() {
		return home;
	}

	/** The agent of the one who runs this. */
	Optional<Path> agent() {
		Optional<String> variable = Optional.ofNullable(System.getenv("SSH_AUTH_SOCK")).filter(a -> !a.isEmpty());
		return LocalMachine.of(home).ssh().usualAgent(variable).filter(a -> ownMachine)
				.map(home.getFileSystem()::getPath);
	}

	/** Hosts that all users of this machine know. */
	List<Path> commonHosts() {
		return ownMachine ? List.of(SYSTEM.resolve("ssh_known_hosts"), SYSTEM.resolve("ssh_known_hosts2")) : List.of();
	}

	/** Whether it has this keyword, in lower case, for a host. */
	public boolean sets(String keyword, String host) throws IOException {
		return of(host, false).first(keyword).isPresent();
	}

	/** Whether it says where a host is. */
	public boolean names(String host) throws IOException {
		return of(host, false).first("hostname").isPresent();
	}

	/**
	 * What the configuration says of a host; without a file nothing.
	 *
	 * @param jump whether it is only on the way to another
	 */
	Settings of(String host, boolean jump) throws IOException {
		Settings settings = new Settings(host);
		if (!jump) {
			options.forEach((keyword, value) -> settings.add(keyword.toLowerCase(Locale.ROOT), List.of(value), value));
		}
		do {
			for (Path file : files) {
				if (Files.exists(file)) {
					read(file, settings, 0);
				}
			}
		} while (settings.readsAgain());
		return settings;
	}

	private void read(Path from, Settings settings, int depth) throws IOException {
		if (depth > MOST_INCLUDED) {
			throw new IOException(from + ": too many files include each other");
		}
		boolean applies = true;
		Optional<String> untested = Optional.empty();
		for (String line : new String(Files.readAllBytes(from), StandardCharsets.UTF_8).lines().toList()) {
			Matcher parts = LINE.matcher(line);
			if (!parts.matches()) {
				continue;
			}
			List<String> words = words(parts.group(2));
			String keyword = parts.group(1).toLowerCase(Locale.ROOT);
			if (keyword.equals("host") || keyword.equals("match")) {
				untested = keyword.equals("match") ? untested(words, settings) : Optional.empty();
			} else if (untested.isPresent() && SshSecurity.isAboutSecurity(keyword)) {
				settings.warnings.add(SshSecurity.warning(parts.group(1), "in " + from + " it is under Match "
						+ untested.get() + ", which is not supported. Put it under Host"));
			}
			switch (keyword) {
				case "host" -> applies = SshPattern.matches(words, settings.isLast(false) ? settings.address() : settings.host());
				case "match" -> applies = untested.isEmpty() && matchesAll(words, settings, new ArrayList<>());
				case "include" -> {
					if (applies) {
						for (String pattern : words) {
							for (Path included : included(pattern, from.startsWith(SYSTEM) ? SYSTEM : home.resolve(".ssh"))) {
								read(included, settings, depth + 1);
							}
						}
					}
				}
				default -> {
					if (applies && !words.isEmpty()) {
						settings.add(keyword, words, parts.group(2));
					}
				}
			}
		}
	}

	/** Splits a line as OpenSSH does: a quote may begin within a word, and a backslash takes the meaning from quotes, itself and spaces. */
	private static List<String> words(String line) {
		List<String> words = new ArrayList<>();
		StringBuilder word = null;
		char quote = 0;
		for (int i = 0; i < line.length(); i++) {
			char c = line.charAt(i);
			char next = i + 1 < line.length() ? line.charAt(i + 1) : 0;
			boolean space = c == ' ' || c == '\t';
			if (word == null && c == '#') {
				break;
			} else if (quote == 0 && space) {
				word = null;
				continue;
			} else if (word == null) {
				word = new StringBuilder();
				words.add("");
			}
			if (c == '\\' && (next == '\'' || next == '"' || next == '\\' || quote == 0 && next == ' ')) {
				word.append(next);
				i++;
			} else if (quote == 0 && (c == '"' || c == '\'')) {
				quote = c;
			} else if (quote == c) {
				quote = 0;
			} else {
				word.append(c);
			}
			words.set(words.size() - 1, word.toString());
		}
		return words;
	}

	/** As glob(3) finds them. */
	private List<Path> included(String written, Path folder) throws IOException {
		String name = LocalMachine.of(home).ssh().fileName(written);
		boolean isInHome = name.startsWith("~/");
		String pattern = isInHome ? name.replaceFirst("~/+", "") : name;
		// On Windows, a path cannot hold a wildcard.
		int plain = pattern.split("[*?\\[]", -1)[0].lastIndexOf('/') + 1;
		List<Path> found = List.of((isInHome ? home : folder).resolve(pattern.substring(0, plain)));
		for (String part : pattern.substring(plain).split("/")) {
			List<Path> next = new ArrayList<>();
			for (Path in : found) {
				if (!part.matches(".*[*?\\[].*")) {
					next.add(in.resolve(part));
				} else if (Files.isDirectory(in)) {
					try (DirectoryStream<Path> inside = Files.newDirectoryStream(in, part)) {
						inside.forEach(p -> {
							// An editor's copies are no part of a configuration.
							if (!p.getFileName().toString().startsWith(".") || part.startsWith(".")) {
								next.add(p);
							}
						});
					}
				}
			}
			next.sort(null);
			found = next;
		}
		return found.stream().filter(Files::isRegularFile).toList();
	}

	/** The criterion of a Match that cannot be tested here, if all the others hold. */
	private static Optional<String> untested(List<String> words, Settings settings) {
		List<String> untested = new ArrayList<>();
		return matchesAll(words, settings, untested) ? untested.stream().findFirst() : Optional.empty();
	}

	/** @param untested gets the criteria that cannot be tested here; the result is that of the others */
	private static boolean matchesAll(List<String> words, Settings settings, List<String> untested) {
		for (int i = 0; i < words.size(); i++) {
			boolean not = words.get(i).startsWith("!");
			String criterion = words.get(i).substring(not ? 1 : 0).toLowerCase(Locale.ROOT);
			boolean alone = Set.of("all", "final", "canonical").contains(criterion);
			List<String> patterns = !alone && i + 1 < words.size() ? List.of(words.get(++i).split(",")) : List.of();
			boolean holds = switch (criterion) {
				case "all" -> true;
				case "final", "canonical" -> settings.isLast(criterion.equals("final"));
				case "host" -> SshPattern.matchesHost(patterns, settings.address());
				case "originalhost" -> SshPattern.matchesHost(patterns, settings.host());
				case "localuser" -> SshPattern.matches(patterns, System.getProperty("user.name"));
				case "user" -> SshPattern.matches(patterns, settings.first("user").orElse(System.getProperty("user.name")));
				default -> {
					untested.add(criterion);
					yield !not;
				}
			};
			if (holds == not) {
				return false;
			}
		}
		return true;
	}

	/** What holds for one host, by the lower-case keyword. */
	static final class Settings {
		private final String host;
		private final Map<String, List<String>> values = new TreeMap<>();
		private final Set<String> warnings = new LinkedHashSet<>();
		private boolean wantsLast;
		private boolean last;

		private Settings(String host) {
			this.host = host;
		}

		private void add(String keyword, List<String> words, String line) {
			switch (keyword) {
				case "identityfile", "certificatefile" -> {
					List<String> keys = values.computeIfAbsent(keyword, k -> new ArrayList<>());
					if (!keys.contains(words.get(0))) {
						keys.add(words.get(0));
					}
				}
				case "challengeresponseauthentication" -> values.putIfAbsent("kbdinteractiveauthentication", words);
				// They exclude each other.
				case "proxycommand", "proxyjump" -> {
					if (all("proxycommand").isEmpty() && all("proxyjump").isEmpty()) {
						values.put(keyword, List.of(line.strip()));
					}
				}
				default -> values.putIfAbsent(keyword, words);
			}
		}

		/** Notes that somebody asks for a second reading, in which {@code Match final} holds. */
		private boolean isLast(boolean wanted) {
			wantsLast |= wanted;
			return last;
		}

		private boolean readsAgain() {
			boolean again = wantsLast && !last;
			if (again) {
				// From now on the host goes by its address.
				values.put("hostname", List.of(address().replace("%", "%%")));
				last = true;
			}
			return again;
		}

		/** Where the host is, as far as is known. */
		String address() {
			return first("hostname").map(h -> h.replace("%%", "\0").replace("%h", host).replace('\0', '%')).orElse(host).toLowerCase(Locale.ROOT);
		}

		String host() {
			return host;
		}

		Optional<String> first(String keyword) {
			return all(keyword).stream().findFirst();
		}

		List<String> all(String keyword) {
			return values.getOrDefault(keyword, List.of());
		}

		boolean is(String keyword, String value) {
			return first(keyword).map(v -> v.toLowerCase(Locale.ROOT)).map(v -> switch (v) {
				case "true" -> "yes";
				case "false" -> "no";
				default -> v;
			}).filter(value::equals).isPresent();
		}

		/** About the security settings in blocks that were skipped. */
		Set<String> warnings() {
			return warnings;
		}
	}
}

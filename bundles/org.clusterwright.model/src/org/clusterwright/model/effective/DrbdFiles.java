package org.clusterwright.model.effective;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;

/** Which of DRBD's files holds what, and how /etc/drbd.conf includes them. */
public record DrbdFiles(Drbd design) {
	public static final String MAIN = "/etc/drbd.conf";
	public static final String DIRECTORY = "/etc/drbd.d/";
	public static final String KEY = "file";
	public static final String INCLUDE = "include";
	private static final String ALL_RESOURCES = "drbd.d/*.res";
	private static final Pattern PATH = Pattern.compile("/etc/drbd\\.conf|/etc/drbd\\.d/\\w[\\w.-]{0,200}");

	/** Whether a design may put DRBD's configuration there. */
	public static boolean isAllowed(String path) {
		return PATH.matcher(path).matches();
	}

	/** Whether an include pattern of /etc/drbd.conf matches a path. */
	public static boolean matches(String pattern, String path) {
		String absolute = pattern.startsWith("/") ? pattern : "/etc/" + (pattern.startsWith("./") ? pattern.substring(2) : pattern);
		if (absolute.equals(DIRECTORY + "*.res") && isAllowed(path)) {
			return path.endsWith(".res");
		}
		if (isAllowed(absolute) && isAllowed(path)) {
			// Neither has a wildcard. Compiling a glob for each file takes longer than generating it.
			return absolute.equals(path);
		}
		try {
			// Many stars would make the matcher backtrack for ages.
			return absolute.chars().filter(c -> c == '*').count() <= 3 && FileSystems.getDefault().getPathMatcher("glob:" + absolute).matches(Path.of(path));
		} catch (IllegalArgumentException e) {
			return false;
		}
	}

	/** The file with the global and common sections. */
	public String common() {
		return written(design).orElse(DrbdRaw.GLOBAL_COMMON);
	}

	public String of(DrbdResource resource) {
		return written(resource).orElseGet(() -> common().equals(DrbdRaw.GLOBAL_COMMON) ? DIRECTORY + String.valueOf(resource.getName()).replace('/', '_') + ".res" : common());
	}

	/** Every generated file, /etc/drbd.conf first. */
	public List<String> all() {
		return Stream.concat(Stream.of(MAIN, common()), Statements.all(design, DrbdResource.class).stream().map(this::of)).distinct().toList();
	}

	/** The written patterns, plus whatever it takes for DRBD to read every generated file. */
	public List<Effective<String>> includes() {
		List<Effective<String>> patterns = new ArrayList<>(Settings.list(design, INCLUDE));
		if (patterns.isEmpty() && common().equals(DrbdRaw.GLOBAL_COMMON)) {
			patterns.addAll(List.of(include("drbd.d/global_common.conf"), include(ALL_RESOURCES)));
		}
		for (String path : all()) {
			if (!path.equals(MAIN) && patterns.stream().noneMatch(p -> matches(p.value(), path))) {
				patterns.add(path.equals(common()) ? 0 : patterns.size(), include(path.substring("/etc/".length())));
			}
		}
		return patterns;
	}

	private Effective<String> include(String pattern) {
		return Effective.byDefault(pattern, design, "DRBD's own /etc/drbd.conf");
	}

	private static Optional<String> written(Block block) {
		return Settings.list(block, KEY).stream().map(Effective::value).filter(DrbdFiles::isAllowed).findFirst();
	}
}

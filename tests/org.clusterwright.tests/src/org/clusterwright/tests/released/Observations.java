package org.clusterwright.tests.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.tests.Tool;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonStreamParser;

/** What a script can rely on after a command, one fact on a line. Sentences, sizes and times are left out. */
final class Observations {
	private static final Pattern KEYWORD_FIELD = Pattern
			.compile("name|id|code|severity|state|outcome|effect|action|services?|resource|on|result|health");

	private final Path directory;
	private final Set<Path> known = new HashSet<>();

	Observations(Path directory) throws IOException {
		this.directory = directory;
		newFiles();
	}

	/** Those since the last call, with the members of archives. */
	List<String> newFiles() throws IOException {
		List<String> facts = new ArrayList<>();
		try (Stream<Path> tops = Files.list(directory)) {
			for (Path top : tops.filter(path -> !path.endsWith("hosts")).toList()) {
				try (Stream<Path> files = Files.walk(top)) {
					for (Path file : files.filter(Files::isRegularFile).filter(known::add).toList()) {
						add(file, facts);
					}
				}
			}
		}
		return facts;
	}

	private void add(Path file, List<String> facts) throws IOException {
		String name = directory.relativize(file).toString();
		facts.add("writes " + name);
		if (name.endsWith(".tar.gz")) {
			Tool.run(directory, "tar", "-tzf", name).assertOk().output().lines().filter(line -> !line.endsWith("/"))
					.forEach(member -> facts.add("writes " + name + ":" + member));
		} else if (name.matches("(root/[^/]+|.*/files)/etc/.*")) {
			String settings = Files.readString(file).replaceAll("(?s)<!--.*?-->", "").replaceAll("(?m)^\\s*#.*", "")
					.replaceAll("\\s+", " ").strip();
			facts.add("settings " + name + " " + Integer.toHexString(settings.hashCode()));
		}
	}

	/** The fields with their types, and the values that are names, keywords or flags. */
	List<String> json(String text) {
		List<String> facts = new ArrayList<>(JsonFields.of(text).stream().map("field "::concat).toList());
		new JsonStreamParser(text).forEachRemaining(element -> values("", "", element, facts));
		return facts;
	}

	private void values(String path, String field, JsonElement element, List<String> facts) {
		if (element instanceof JsonObject object) {
			object.asMap().forEach((name, value) -> values(path + "." + name, name, value, facts));
		} else if (element instanceof JsonArray array) {
			array.forEach(item -> values(path + "[" + key(item) + "]", field, item, facts));
		} else if (element instanceof JsonPrimitive value && (value.isBoolean()
				|| KEYWORD_FIELD.matcher(field).matches() && value.getAsString().matches("[\\w.:-]+"))) {
			facts.add("value " + path + " " + value.getAsString());
		}
	}

	/** By what a script finds an element of an array. */
	private static String key(JsonElement item) {
		return item instanceof JsonObject object ? Stream.of("id", "name", "code").map(object::get)
				.filter(JsonPrimitive.class::isInstance).map(JsonElement::getAsString)
				.filter(word -> !word.contains("/")).findFirst().orElse("") : "";
	}
}

package org.clusterwright.formats.ifcfg;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.Translation;
import org.clusterwright.formats.imports.Translation.Line;
import org.clusterwright.model.findings.Place;

/** A keyfile that is being made from ifcfg files, with the lines that each of its keys comes from. */
final class ProfileText {
	private static final String DIRECTORY = "/etc/NetworkManager/system-connections/";

	private record Value(String text, List<Line> origins) {
	}

	private final Map<String, Map<String, Value>> sections = new LinkedHashMap<>();
	private final Map<Line, String> idle = new HashMap<>();

	static List<Line> lines(FoundDevice device, String... variables) {
		return Stream.of(variables).filter(device::has)
				.map(name -> line(device.file(), device.variables().assignments().get(name).offset())).toList();
	}

	static Line line(FoundFile file, int offset) {
		return new Line(file.name(), Place.in(file.text(), offset, 0).line());
	}

	/** @param key {@code section.key} */
	void put(String key, String value, List<Line> origins) {
		String[] parts = key.split("\\.", 2);
		sections.computeIfAbsent(parts[0], _ -> new LinkedHashMap<>()).put(parts[1], new Value(value, origins));
	}

	/** For {@code ipv4.address}: as {@code address1}, or with the next number that is free. */
	void putNumbered(String key, String value, List<Line> origins) {
		int number = 1;
		while (has(key + number)) {
			number++;
		}
		put(key + number, value, origins);
	}

	boolean has(String key) {
		String[] parts = key.split("\\.", 2);
		return sections.getOrDefault(parts[0], Map.of()).containsKey(parts[1]);
	}

	void idle(List<Line> lines, String why) {
		lines.forEach(line -> idle.put(line, why));
	}

	Translation finish(FoundDevice device, List<FoundFile> sources) {
		List<String> lines = new ArrayList<>();
		device.variables().comments().forEach(comment -> lines.add("# " + comment));
		Map<Integer, List<Line>> origins = new HashMap<>();
		sections.forEach((section, values) -> {
			lines.add("[" + section + "]");
			values.forEach((key, value) -> {
				lines.add(key + "=" + value.text());
				origins.put(lines.size(), value.origins());
			});
		});
		FoundFile first = device.file();
		return new Translation(new FoundFile(first.name(), DIRECTORY + device.name() + ".nmconnection", first.node(),
				String.join("\n", lines) + "\n", first.alone(), first.root(), Optional.empty()), sources, origins,
				idle);
	}
}

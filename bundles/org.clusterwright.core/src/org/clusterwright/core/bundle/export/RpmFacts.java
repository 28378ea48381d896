package org.clusterwright.core.bundle.export;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a package says of itself, from its header: a file's name may say anything. Read here and not by the RPM library, which also wants to know how the payload is packed, and not all ways are
 * known to it.
 */
record RpmFacts(String name, String release, String architecture, boolean isSource) implements PackageFacts {
	private static final int LEAD_MAGIC = 0xedabeedb;
	private static final int LEAD_BYTES = 96;
	private static final int HEADER_MAGIC = 0x8eade801;
	private static final int MOST_BYTES = 32 * 1024 * 1024;
	private static final int STRING = 6;
	private static final int NAME = 1000;
	private static final int RELEASE = 1002;
	private static final int ARCHITECTURE = 1022;
	private static final Pattern SYSTEM = Pattern.compile("\\.(?:el|rhel)([0-9]+)|\\.(fc|amzn|mga|suse)[0-9]*");

	/** @throws IOException when this is no package, or a damaged one */
	static RpmFacts of(Path file) throws IOException {
		try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
			check(in.readInt() == LEAD_MAGIC);
			in.readUnsignedShort();
			boolean source = in.readUnsignedShort() != 0;
			in.skipNBytes(LEAD_BYTES - 2 * Integer.BYTES);
			header(in, Long.BYTES);
			Map<Integer, String> facts = header(in, 1);
			check(facts.keySet().size() == 3);
			return new RpmFacts(facts.get(NAME), facts.get(RELEASE), facts.get(ARCHITECTURE), source);
		}
	}

	/** The texts that are wanted of a header; behind it {@code in} stands at the next multiple of {@code step}. */
	private static Map<Integer, String> header(DataInputStream in, int step) throws IOException {
		check(in.readInt() == HEADER_MAGIC);
		in.readInt();
		int count = in.readInt();
		int size = in.readInt();
		check(count >= 0 && count <= MOST_BYTES / 16 && size >= 0 && size <= MOST_BYTES);
		Map<Integer, Integer> places = new HashMap<>();
		for (int i = 0; i < count; i++) {
			int tag = in.readInt();
			int type = in.readInt();
			int place = in.readInt();
			in.readInt();
			if (type == STRING && (tag == NAME || tag == RELEASE || tag == ARCHITECTURE)) {
				check(place >= 0 && place < size);
				places.put(tag, place);
			}
		}
		byte[] store = in.readNBytes(size);
		check(store.length == size);
		in.skipNBytes(Math.floorMod(-size, step));
		Map<Integer, String> facts = new HashMap<>();
		places.forEach((tag, place) -> {
			int end = place;
			while (end < store.length && store[end] != 0) {
				end++;
			}
			facts.put(tag, new String(store, place, end - place, StandardCharsets.UTF_8));
		});
		return facts;
	}

	private static void check(boolean fine) throws IOException {
		if (!fine) {
			throw new IOException("not a package");
		}
	}

	@Override
	public boolean isNative() {
		return architecture.equals("x86_64") || architecture.equals("noarch");
	}

	@Override
	public Optional<String> unfit(String major) {
		if (!isNative() && !architecture.matches("i[3-6]86")) {
			return Optional.of("is for " + architecture);
		}
		Matcher system = SYSTEM.matcher(release);
		return system.find() && !major.equals(system.group(1)) ? Optional.of("is for another system (" + release + ")") : Optional.empty();
	}
}

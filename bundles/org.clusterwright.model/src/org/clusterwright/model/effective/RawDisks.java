package org.clusterwright.model.effective;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Raw;

/** The hard disks that a guest has in raw XML. It depends on their storage like on any other disk's. */
final class RawDisks {
	private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?-->");
	private static final Pattern REMOVABLE = Pattern.compile("^[^>]*device\\s*=\\s*[\"'](?:cdrom|floppy)");
	private static final Pattern SOURCE = Pattern.compile("<source\\s[^>]*?\\b(?:file|dev)\\s*=\\s*[\"'](/[^\"']*)");

	private RawDisks() {
	}

	static List<Effective<String>> paths(Guest guest) {
		List<Raw> raws = Statements.all(guest, Raw.class);
		return raws.isEmpty() ? List.of() : raws.stream().filter(raw -> raw.getText() != null)
				.flatMap(raw -> paths(raw.getText()).map(path -> Effective.set(path, raw, DesignPackage.Literals.RAW__TEXT))).toList();
	}

	static boolean exist(Guest guest) {
		return Statements.all(guest, Raw.class).stream().anyMatch(raw -> raw.getText() != null && disks(raw.getText()).findAny().isPresent());
	}

	static Stream<String> paths(String xml) {
		return disks(xml).flatMap(disk -> SOURCE.matcher(disk).results()).map(source -> source.group(1));
	}

	private static Stream<String> disks(String xml) {
		return Stream.of(COMMENT.matcher(xml).replaceAll("").split("<disk(?=[\\s>])")).skip(1).map(disk -> disk.split("</disk", 2)[0])
				.filter(disk -> !REMOVABLE.matcher(disk).find());
	}
}

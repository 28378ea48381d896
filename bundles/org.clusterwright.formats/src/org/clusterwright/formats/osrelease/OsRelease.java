package org.clusterwright.formats.osrelease;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.stack.pacemaker.Distribution;

/** What /etc/os-release says. */
public record OsRelease(Map<String, String> fields) {
	private static final Pattern FIELD = Pattern.compile("(?m)^([A-Z_]+)=(.*)$");
	private static final Pattern RELEASE_6 = Pattern.compile("[A-Za-z ]{1,60} release 6\\b");

	public static OsRelease read(String text) {
		Map<String, String> fields = new HashMap<>();
		FIELD.matcher(text).results()
				.forEach(line -> fields.put(line.group(1), line.group(2).replaceAll("[\"']", "").strip()));
		return new OsRelease(Map.copyOf(fields));
	}

	/** Empty if the file does not say. */
	public String get(String field) {
		return fields.getOrDefault(field, "");
	}

	/**
	 * The stack that is made for this very system.
	 *
	 * @param redhatRelease the text of /etc/redhat-release, since most of EL6 has no os-release; may be empty
	 */
	public Optional<StackName> stack(String redhatRelease) {
		if (get("VERSION_ID").matches("|6(\\..*)?") && RELEASE_6.matcher(redhatRelease).lookingAt()) {
			return Optional.of(StackName.RHCS3);
		}
		return distribution().map(Distribution::stack);
	}

	/** As {@code right_system} in the bundle's platform scripts decides it. */
	public Optional<Distribution> distribution() {
		return Stream.of(Distribution.values()).filter(distribution -> switch (distribution.vendor()) {
			// The rebuilds agree on nothing else: Oracle Linux does not even call itself like rhel.
			case EL -> get("PLATFORM_ID").equals("platform:el" + distribution.release());
			case DEBIAN -> is("debian", distribution.release());
			case UBUNTU -> is("ubuntu", distribution.release());
			case OTHER -> false;
		}).findFirst();
	}

	private boolean is(String id, String version) {
		return get("ID").equals(id) && get("VERSION_ID").equals(version);
	}

	/** Such as "Ubuntu 22.04.5 LTS". Empty if the file does not say. */
	public String title() {
		return fields.getOrDefault("PRETTY_NAME", (get("ID") + " " + get("VERSION_ID")).strip());
	}
}

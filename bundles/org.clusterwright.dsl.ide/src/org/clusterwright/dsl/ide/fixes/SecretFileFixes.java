package org.clusterwright.dsl.ide.fixes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.Raw;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.FileAccess;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.secrets.RawSecrets;
import org.clusterwright.model.stack.linux.OwnFiles;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Keeps other accounts from reading a key or a password in raw text. The user chooses who still reads it. */
final class SecretFileFixes {
	static final List<FixRule> RULES = List.of(FixRule.of(Code.SECRET_READABLE, SecretFileFixes::cures),
			FixRule.of(Code.SECRET_UNREADABLE, SecretFileFixes::cures));

	private static final Pattern SERVER = Pattern.compile("/etc/(?!(?:ssl|pki|default|sysconfig)/)([a-z][a-z0-9]*)/.+");
	/** The groups that are not named like their server's directory. */
	private static final Map<String, String> GROUPS = Map.of("apache2", "www-data", "httpd", "apache", "postgresql",
			"postgres");

	private SecretFileFixes() {
	}

	private static Stream<Cure> cures(Problem problem) {
		return problem.at(Raw.class).stream().flatMap(raw -> {
			if (!OwnFiles.isOwn(raw) || RawSecrets.exposure(raw).equals(Optional.of(RawSecrets.Exposure.PUBLIC_FILE))) {
				return problem.change(raw, "Remove this text", EcoreUtil::remove);
			}
			FileAccess access = FileAccess.of(raw);
			String user = access.owner().orElse("root:root").split(":")[0];
			// A script must stay executable.
			boolean runs = access.mode().map(mode -> (mode & 0100) != 0).orElse(raw.getText().strip().startsWith("#!"));
			Stream<Cure> forGroup = group(problem, raw).stream()
					.flatMap(group -> problem.change(raw, "Let the group " + group + " read it", file -> {
						set(file, "owner", user + ":" + group);
						set(file, "mode", runs ? "0750" : "0640");
					}));
			return Stream.concat(forGroup, problem.change(raw, "Let only " + user + " read it",
					file -> set(file, "mode", runs ? "0700" : "0600")));
		});
	}

	/** The stated group, or else the likely one of the server in whose directory the file is. */
	private static Optional<String> group(Problem problem, Raw raw) {
		if (problem.code() == Code.SECRET_UNREADABLE) {
			return Optional.of(problem.arg("group"));
		}
		Optional<String> stated = FileAccess.of(raw).owner().map(owner -> owner.split(":")[1]);
		if (stated.isPresent()) {
			return stated.filter(group -> !group.equals("root"));
		}
		Matcher server = SERVER.matcher(raw.getPath());
		if (!server.matches()) {
			return Optional.empty();
		}
		String name = server.group(1);
		boolean usesWwwData = name.equals("nginx")
				&& problem.effective().stack().name().toString().matches("(debian|ubuntu).*");
		return Optional.of(usesWwwData ? "www-data" : GROUPS.getOrDefault(name, name));
	}

	private static void set(Raw raw, String key, String text) {
		raw.getSettings().stream().filter(setting -> key.equals(setting.getKey())).findFirst().ifPresentOrElse(
				setting -> Parameters.set(setting, text),
				() -> raw.getSettings().add(Parameters.setting(key, List.of(Parameters.text(text)))));
	}
}

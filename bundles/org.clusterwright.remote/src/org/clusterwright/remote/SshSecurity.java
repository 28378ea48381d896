package org.clusterwright.remote;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What ssh_config(5) says about trusting a host and logging in to it, beside keys and known hosts.
 *
 * @param alias        {@code HostKeyAlias}, which is looked up without a port
 * @param hostNames    a host certificate must be for one of these
 * @param certificates {@code CertificateFile}; without any, those beside the keys are used
 * @param revokedKeys  {@code RevokedHostKeys}
 * @param methods      the ways to log in that are allowed, in the order in which they are tried
 * @param rsaBits      {@code RequiredRSASize}; 0 if it is not set
 * @param hashesNames  {@code HashKnownHosts}
 * @param warnings     a sentence for each security setting that is ignored
 * @param former       empty unless the host has just been given another address
 */
public record SshSecurity(Optional<String> alias, List<String> hostNames, List<Path> certificates,
		List<Path> revokedKeys, List<String> methods, int rsaBits, boolean hashesNames, List<String> warnings,
		Optional<Former> former) {
	/** Where a renumbered host has been, and the key that it has shown there. */
	public record Former(String address, HostKey key) {
	}

	static final List<String> METHODS = List.of("publickey", "keyboard-interactive", "password");

	private static final String WARNING = "the SSH setting ";

	private record Ignored(String keyword, String consequence) {
	}

	private static final List<Ignored> IGNORED = List.of(
			new Ignored("KnownHostsCommand", "the keys that it trusts or revokes are unknown here. Put its output "
					+ "in a file, and add that to UserKnownHostsFile"),
			new Ignored("VerifyHostKeyDNS", "host keys are checked against known_hosts only"),
			new Ignored("CheckHostIP", "the address that a host name resolves to is not looked up in known_hosts"),
			new Ignored("GSSAPIKeyExchange", "hosts are identified by their keys, not by Kerberos"),
			new Ignored("PKCS11Provider", "the token's keys are used only if ssh-agent has them (ssh-add -s)"),
			new Ignored("RekeyLimit", "session keys are renewed only when the host asks for it"),
			new Ignored("RefuseConnection", "the connection is made anyway"));
	private static final Set<String> OFF = Set.of("no", "false", "none", "default", "default none");
	/** Those that are followed, and that protect less if their block is skipped. */
	private static final Set<String> FOLLOWED = Set.of("stricthostkeychecking", "userknownhostsfile",
			"globalknownhostsfile", "revokedhostkeys", "hostkeyalias", "hostkeyalgorithms", "casignaturealgorithms",
			"kexalgorithms", "ciphers", "macs", "pubkeyacceptedalgorithms", "requiredrsasize", "identitiesonly",
			"identityagent", "passwordauthentication", "kbdinteractiveauthentication", "pubkeyauthentication",
			"preferredauthentications", "proxyjump", "proxycommand", "include");

	/** @param hostNames for a host without an alias */
	static SshSecurity of(SshConfig.Settings settings, List<String> hostNames, Function<String, Path> files) {
		Optional<String> alias = settings.first("hostkeyalias");
		List<String> warnings = new ArrayList<>(settings.warnings());
		for (Ignored ignored : IGNORED) {
			String value = String.join(" ", settings.all(ignored.keyword().toLowerCase(Locale.ROOT)));
			if (!value.isEmpty() && !OFF.contains(value.toLowerCase(Locale.ROOT))) {
				warnings.add(warning(ignored.keyword(), ignored.consequence()));
			}
		}
		Function<String, List<Path>> paths = keyword -> settings.all(keyword).stream()
				.filter(file -> !file.equalsIgnoreCase("none")).map(files).toList();
		return new SshSecurity(alias, alias.map(List::of).orElse(hostNames), paths.apply("certificatefile"),
				paths.apply("revokedhostkeys"), methods(settings),
				settings.first("requiredrsasize").filter(s -> s.matches("\\d{1,5}")).map(Integer::valueOf).orElse(0),
				settings.is("hashknownhosts", "yes"), List.copyOf(warnings), Optional.empty());
	}

	private static List<String> methods(SshConfig.Settings settings) {
		return settings.first("preferredauthentications").map(list -> List.of(list.split(","))).orElse(METHODS).stream()
				.filter(method -> switch (method) {
					case "publickey" -> !settings.is("pubkeyauthentication", "no");
					case "password" -> !settings.is("passwordauthentication", "no");
					case "keyboard-interactive" -> !settings.is("kbdinteractiveauthentication", "no");
					default -> false;
				}).toList();
	}

	/** @param keyword in lower case */
	static boolean isAboutSecurity(String keyword) {
		return FOLLOWED.contains(keyword) || IGNORED.stream().anyMatch(i -> i.keyword().equalsIgnoreCase(keyword));
	}

	static String warning(String keyword, String consequence) {
		return WARNING + keyword + " is ignored: " + consequence;
	}

	/** Whether a text of {@link SshQuestions#warn} is about an ignored setting. */
	public static boolean isAboutSetting(String warning) {
		return warning.startsWith(WARNING);
	}

	/** For the same host at another of its addresses. */
	SshSecurity at(String address) {
		return alias.isPresent() ? this : new SshSecurity(alias,
				Stream.concat(hostNames.stream(), Stream.of(address)).distinct().toList(), certificates, revokedKeys,
				methods, rsaBits, hashesNames, warnings, former);
	}

	SshSecurity movedFrom(String address, HostKey key) {
		return new SshSecurity(alias, hostNames, certificates, revokedKeys, methods, rsaBits, hashesNames, warnings,
				Optional.of(new Former(address, key)));
	}
}

package org.clusterwright.status.live;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.remote.SshHost;

/**
 * What the user has chosen for one host. It goes before the configuration of ssh; what is absent is left to that.
 *
 * @param jump as {@code ssh -J} takes it
 * @param key  a file with a private key
 * @param el6  allow the old algorithms of EL6's sshd
 */
public record LoginChoices(Optional<String> address, Optional<String> user, Optional<Integer> port, Optional<String> jump, Optional<String> key, boolean el6) {
	public static final LoginChoices NONE = new LoginChoices(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false);

	/** What has to be chosen so that a node that would be reached as {@code usual} is reached as {@code wanted}. */
	public static LoginChoices toReach(SshHost wanted, SshHost usual, boolean el6) {
		// A jump host brings its own jump hosts with it.
		Optional<String> jump = Optional.of(wanted.via()).filter(via -> !via.isEmpty() && !hops(via).equals(hops(usual.via()))).map(via -> hops(via).getLast());
		return new LoginChoices(Optional.of(wanted.address()).filter(address -> !address.equals(usual.address())), Optional.of(wanted.user()).filter(user -> !user.equals(usual.user())),
				Optional.of(wanted.port()).filter(port -> port != usual.port()), jump, wanted.keys().stream().filter(key -> !usual.keys().contains(key)).findFirst().map(Path::toString), el6);
	}

	private static List<String> hops(List<SshHost> via) {
		return via.stream().map(hop -> hop.user() + "@" + (hop.name().contains(":") ? "[" + hop.name() + "]" : hop.name()) + ":" + hop.port()).toList();
	}

	/** As options of ssh. */
	Map<String, String> options() {
		Map<String, String> options = new LinkedHashMap<>();
		address.ifPresent(a -> options.put("HostName", a.replace("%", "%%")));
		user.ifPresent(u -> options.put("User", u));
		port.ifPresent(p -> options.put("Port", String.valueOf(p)));
		jump.ifPresent(j -> options.put("ProxyJump", j));
		key.ifPresent(k -> options.put("IdentityFile", k.replace("%", "%%")));
		return options;
	}
}

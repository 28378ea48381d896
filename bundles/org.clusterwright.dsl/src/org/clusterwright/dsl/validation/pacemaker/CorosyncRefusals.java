package org.clusterwright.dsl.validation.pacemaker;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;

/**
 * Why corosync would not start with a configuration. The rules are those of coroparse.c, totemconfig.c, logconfig.c and
 * votequorum.c in 3.1.7 and 2.4.5; CorosyncRefusalsTest compares them with {@code corosync -t}.
 */
final class CorosyncRefusals {
	/** {@code causes} are the values that do not go together, the likeliest culprit first. */
	record Refusal(String reason, List<Origin> causes) {
	}

	/** Follows the reason for refusing what is usual in corosync 2. */
	static final String AS_IN_2 = " in corosync 3. To move from corosync 2, use knet, give each node a name and a "
			+ "nodeid, and restart the whole cluster. To stay on it, write 'stack other' and 'corosync-version 2'";

	private static final long LEAST_MILLIS = 30;
	private static final int LINKS = 8;
	private static final String LEVELS = "alert crit debug emerg err error info notice warning";
	private static final Map<String, String> CHOICES = Map.ofEntries(Map.entry("totem version", "2"),
			Map.entry("totem transport", "knet udp udpu"), Map.entry("totem link_mode", "passive active rr"),
			Map.entry("totem crypto_cipher", "none aes256 aes192 aes128"),
			Map.entry("totem crypto_hash", "none md5 sha1 sha256 sha384 sha512"),
			Map.entry("totem ip_version", "ipv4 ipv6 ipv4-6 ipv6-4"),
			Map.entry("totem crypto_model", "nss openssl gcrypt"),
			Map.entry("totem knet_compression_model", "none zlib lz4 lz4hc lzo2 lzma bzip2 zstd"),
			Map.entry("interface knet_transport", "udp sctp"), Map.entry("system sched_rr", "yes no"),
			Map.entry("system qb_ipc_type", "native shm socket"),
			Map.entry("system move_to_root_cgroup", "yes no auto"),
			Map.entry("system allow_knet_handle_fallback", "yes no"), Map.entry("logging debug", "on off trace"),
			Map.entry("logging timestamp", "on off hires"), Map.entry("logging fileline", "on off"),
			Map.entry("logging function_name", "on off"), Map.entry("logging blackbox", "on off"),
			Map.entry("logging syslog_priority", LEVELS), Map.entry("logging logfile_priority", LEVELS),
			Map.entry("logging syslog_facility", "auth cron daemon kern lpr mail news syslog user uucp "
					+ "local0 local1 local2 local3 local4 local5 local6 local7"));
	/** It takes other words for the default, or ignores the key. */
	private static final Map<String, String> CHOICES_OF_2 = Map.of("totem version", "2",
			"totem crypto_cipher", "none aes256 aes192 aes128 3des",
			"totem crypto_hash", CHOICES.get("totem crypto_hash"), "totem rrp_mode", "none active passive",
			"logging debug", "on off trace", "logging timestamp", "on off", "logging fileline", "on off",
			"logging syslog_priority", LEVELS, "logging logfile_priority", LEVELS,
			"logging syslog_facility", CHOICES.get("logging syslog_facility"));
	private static final Pattern NUMBERS = Pattern.compile("totem (?:nodeid|threads|token(?:_.*)?|hold|(?:send_)?join"
			+ "|consensus|merge|downcheck|.*_const|heartbeat_failures_allowed|max_.*|window_size|netmtu|knet_mtu"
			+ "|knet_pmtud_interval|knet_compression_threshold|config_version)|node (?:nodeid|quorum_votes)"
			+ "|quorum (?:expected_votes|votes|last_man_standing_window)|device (?:votes|timeout|sync_timeout)"
			+ "|interface (?:mcastport|knet_p[io]ng_.*)");
	private static final Pattern BYTES = Pattern.compile("quorum (?:two_node|wait_for_all|auto_tie_breaker"
			+ "|last_man_standing|allow_downscale)|interface (?:linknumber|ttl|knet_link_priority)");

	private final ConfigElement root;
	private final ConfigElement totem;
	private final boolean isVersion2;
	private final List<Refusal> refusals = new ArrayList<>();

	private CorosyncRefusals(ConfigElement root, boolean isVersion2) {
		this.root = root;
		this.isVersion2 = isVersion2;
		totem = root.child("totem").orElseGet(() -> new ConfigElement("totem", root.origin()));
	}

	static List<Refusal> of(ConfigElement root, boolean isVersion2) {
		CorosyncRefusals check = new CorosyncRefusals(root, isVersion2);
		root.all().forEach(section -> section.attributes().forEach((key, value) -> check.value(section, key, value)));
		check.transport();
		check.times();
		check.nodes();
		root.child("quorum").ifPresent(check::quorum);
		return check.refusals;
	}

	private void value(ConfigElement section, String key, Effective<String> value) {
		if (value.value().contains("\n")) {
			return; // cannot be written at all, which has a finding of its own
		}
		String path = section.tag() + " " + key;
		Map<String, String> known = isVersion2 ? CHOICES_OF_2 : CHOICES;
		List<String> choices = known.containsKey(path) ? List.of(known.get(path).split(" ")) : List.of();
		// syslog's names are the only ones in which case does not matter.
		String text = key.matches(".*_(?:priority|facility)") ? value.value().toLowerCase(Locale.ROOT) : value.value();
		long most = BYTES.matcher(path).matches() ? 255 : path.equals("interface mcastport") ? 65_535 : Long.MAX_VALUE;
		if (!choices.isEmpty() && !choices.contains(text)) {
			refuse(key + " must be " + (choices.size() > 1 ? "one of " : "") + String.join(", ", choices), value);
		} else if ((most == 255 || NUMBERS.matcher(path).matches())
				&& number(section, key).filter(number -> number <= most).isEmpty()) {
			refuse(key + " must be a plain number" + (most < Long.MAX_VALUE ? " up to " + most : "")
					+ ", not '" + text + "'", value);
		} else if (path.matches("node ring[0-7]_addr") && !mayResolve(text.strip())) {
			refuse(key + " must be an address or a host name, not '" + text + "'"
					+ (text.contains("#") ? "; a comment needs a line of its own" : ""), value);
		} else if (path.matches("uidgid [ug]id") && text.isBlank()) {
			refuse(key + " is empty", value);
		}
	}

	/** Corosync asks getaddrinfo, which also takes the short and octal forms of inet_aton. */
	private static boolean mayResolve(String text) {
		if (text.contains(":")) {
			return AddressOwners.address(text.replaceFirst("%[\\w.-]+$", "")).isPresent();
		} else if (!text.matches("[0-9.]+")) {
			return text.matches("[\\w.-]+");
		}
		String[] parts = text.split("\\.", -1);
		for (int i = 0; i < parts.length; i++) {
			long most = i < parts.length - 1 ? 255 : (1L << 8 * (5 - parts.length)) - 1;
			if (parts.length > 4 || !parts[i].matches("0[0-7]{0,11}|[1-9][0-9]{0,9}") || Long.decode(parts[i]) > most) {
				return false;
			}
		}
		return true;
	}

	private void transport() {
		if (totem.value("version").isEmpty()) {
			refusals.add(new Refusal("the totem section needs 'version 2'", List.of(totem.origin())));
		}
		boolean secauth = totem.value("secauth").map(on -> isVersion2 ? !on.equals("off") : on.equals("on"))
				.orElse(isVersion2);
		boolean cipher = totem.value("crypto_cipher").map(name -> !name.equals("none")).orElse(secauth);
		boolean hash = totem.value("crypto_hash").map(name -> !name.equals("none")).orElse(secauth);
		String transport = totem.value("transport").orElse(isVersion2 ? "udp" : "knet");
		if (transport.startsWith("udp") && (cipher || hash) && !isVersion2) {
			refuse("only the knet transport encrypts" + AS_IN_2, totem, "transport",
					cipher ? "crypto_cipher" : "crypto_hash", "secauth");
		} else if (cipher && !hash) {
			refuse("encryption needs a crypto_hash other than none", totem, "crypto_hash", "crypto_cipher");
		}
		int most = isVersion2 ? 2 : LINKS;
		for (ConfigElement link : totem.children("interface")) {
			// A section that sets nothing is not looked at.
			if (number(link, "linknumber").or(() -> number(link, "ringnumber")).orElse(0L) >= most
					&& link.attributes().size() > 1) {
				refuse("links are numbered 0 to " + (most - 1), link, "linknumber", "ringnumber");
			}
			if (!transport.equals("udp") && number(link, "ttl").orElse(1L) != 1) {
				refuse("only the multicast transport udp has a ttl", link, "ttl");
			}
		}
	}

	private void times() {
		for (String key : List.of("token_retransmit", "join", "consensus", "merge", "downcheck", "max_network_delay")) {
			// 0 stands for the default.
			if (number(totem, key).filter(millis -> millis > 0 && millis < LEAST_MILLIS).isPresent()) {
				refuse(key + " is in milliseconds, and must be at least " + LEAST_MILLIS, totem, key);
			}
		}
		long further = Math.max(0, root.child("nodelist").map(list -> list.children("node").size()).orElse(0) - 2);
		long token = positive("token", isVersion2 ? 1000 : 3000)
				+ further * number(totem, "token_coefficient").orElse(650L);
		double retransmit = positive("token_retransmit",
				(long) (token / (positive("token_retransmits_before_loss_const", 4) + 0.2)));
		if (token < LEAST_MILLIS || retransmit < LEAST_MILLIS && totem.value("token_retransmit").isEmpty()) {
			refuse("token is in milliseconds, and must leave " + LEAST_MILLIS + " for each retransmit", totem, "token",
					"token_retransmits_before_loss_const");
		} else if (positive("consensus", token * 6 / 5) < positive("join", 50)) {
			refuse("consensus cannot be shorter than join", totem, "consensus", "join");
		}
		if (number(totem, "token_warning").orElse(0L) > 100) {
			refuse("token_warning is a percentage", totem, "token_warning");
		}
	}

	private void nodes() {
		List<ConfigElement> nodes = root.child("nodelist").map(list -> list.children("node")).orElse(List.of());
		boolean knet = !isVersion2 && totem.value("transport").orElse("knet").equals("knet");
		if (isVersion2) {
			rings(nodes);
		} else if (nodes.isEmpty()) {
			refusals.add(new Refusal("a nodelist is required" + AS_IN_2, List.of(root.origin())));
		}
		if (nodes.isEmpty()) {
			return;
		}
		Set<String> ids = new HashSet<>();
		List<String> usual = links(nodes.getFirst());
		for (ConfigElement node : nodes) {
			List<String> links = links(node);
			if (node.value("nodeid").filter(id -> !ids.add(id)).isPresent()) {
				refuse("two nodes have the nodeid " + node.value("nodeid").orElseThrow(), node, "nodeid");
			} else if (knet && node.value("nodeid").isEmpty()) {
				refuse("with the knet transport, every node needs a nodeid", node);
			} else if (node.value("nodeid").or(() -> totem.value("nodeid")).isEmpty()
					&& node.value("ring0_addr").orElse("").contains(":")) {
				refuse("with IPv6, every node needs a nodeid", node);
			}
			if (links.size() != usual.size()) {
				ConfigElement more = links.size() > usual.size() ? node : nodes.getFirst();
				refuse("every node needs an address on each link", more, links(more).getLast());
			} else if (links.size() > 1 && !knet && !isVersion2) {
				refuse("only the knet transport supports a second link" + AS_IN_2, node, links.getLast());
			} else if (links.size() > 1 && knet && node.value("name").isEmpty()) {
				refuse("with several links, every node needs a name", node);
			}
			links.stream().filter(link -> Stream.of(node, nodes.getFirst()).flatMap(each -> each.value(link).stream())
					.flatMap(text -> AddressOwners.address(text).map(_ -> text.contains(":")).stream())
					.distinct().count() > 1).forEach(link -> refuse(link + " mixes IPv4 and IPv6", node, link));
		}
	}

	/** Corosync 2 has a ring for each address of a node, and for each interface with a bindnetaddr. */
	private void rings(List<ConfigElement> nodes) {
		long rings = Math.max(nodes.isEmpty() ? 0 : links(nodes.getFirst()).size(),
				totem.children("interface").stream().filter(ring -> ring.value("bindnetaddr").isPresent()).count());
		if (rings == 0) {
			refusals.add(new Refusal("it needs a nodelist, or an interface with a bindnetaddr",
					List.of(root.origin())));
		} else if (rings > 1 && totem.value("rrp_mode").orElse("none").equals("none")) {
			refuse("a second ring needs an rrp_mode of passive or active", totem, "rrp_mode");
		}
	}

	/** corosync -t ends before it reads these. */
	private void quorum(ConfigElement quorum) {
		boolean device = quorum.child("device").flatMap(section -> section.value("model")).isPresent();
		for (String key : List.of("two_node", "last_man_standing", "auto_tie_breaker", "allow_downscale")) {
			if (device && number(quorum, key).orElse(0L) > 0) {
				refusals.add(new Refusal("a quorum device cannot be combined with " + key, List.of(
						quorum.attributes().get(key).origin(), quorum.child("device").orElseThrow().origin())));
			}
		}
	}

	private static List<String> links(ConfigElement node) {
		return node.attributes().keySet().stream().filter(key -> key.matches("ring[0-7]_addr")).sorted().toList();
	}

	private long positive(String key, long otherwise) {
		return number(totem, key).filter(number -> number > 0).orElse(otherwise);
	}

	private static Optional<Long> number(ConfigElement section, String key) {
		return section.value(key).map(String::strip).filter(text -> text.matches("\\+?[0-9]{1,18}"))
				.map(Long::parseLong);
	}

	private void refuse(String reason, Effective<String> value) {
		refusals.add(new Refusal(reason, List.of(value.origin())));
	}

	private void refuse(String reason, ConfigElement section, String... keys) {
		refusals.add(new Refusal(reason, Stream.concat(Stream.of(keys).map(section.attributes()::get)
				.filter(Objects::nonNull).map(Effective::origin), Stream.of(section.origin())).toList()));
	}
}

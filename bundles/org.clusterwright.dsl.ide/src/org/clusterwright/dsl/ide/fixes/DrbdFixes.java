package org.clusterwright.dsl.ide.fixes;

import static org.clusterwright.dsl.ide.fixes.FixRule.also;
import static org.clusterwright.dsl.ide.fixes.FixRule.of;
import static org.clusterwright.dsl.ide.fixes.FixRule.removing;
import static org.clusterwright.dsl.ide.fixes.FixRule.value;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.edit.DrbdDefaults;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.RaceWinners;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Spelling;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** DRBD's resources and options. */
final class DrbdFixes {
	private static final int MOST = 4;

	static final List<FixRule> RULES = List.of(
			of(Code.DRBD_TWICE, p -> p.change(Drbd.class, "Merge into the first drbd block", DrbdFixes::merge)),
			of(Code.DRBD_NAME, p -> p.at(DrbdResource.class).stream().flatMap(r -> NameFixes.renameTo(p, r, "all".equals(r.getName()) ? "r-all" : r.getName().startsWith("minor-")
					? r.getName().replaceFirst("minor-", "r")
					: r.getName().replaceAll("[^A-Za-z0-9_.-]+", "_")))),
			of(Code.DRBD_BETWEEN, DrbdFixes::between),
			of(Code.DRBD_HOSTS, p -> p.change(DrbdResource.class, "Keep the first two nodes", DrbdFixes::twoHosts)),
			of(Code.DRBD_HOST_TWICE, p -> p.change(DrbdResource.class, "Use two different nodes", DrbdFixes::twoHosts)),
			of(Code.DRBD_PEER_NOT_HOST, p -> p.change(DrbdPeer.class, "Remove this peer", EcoreUtil::remove)),
			of(Code.DRBD_NO_DISK, p -> p.free().partitions().stream().map(d -> d.replaceFirst("^/dev/", "")).limit(MOST)
					.flatMap(d -> p.change(DrbdResource.class, "Add 'on " + d + "'", r -> r.setDisk(d)))),
			of(Code.DRBD_MINOR_TWICE, p -> number(p, "minor", p.free().minor())),
			of(Code.DRBD_MINOR_COUNT, p -> number(p, "minor", p.free().minor())),
			of(Code.DRBD_PORT_TWICE, p -> number(p, "port", p.free().drbdPort())),
			of(Code.DRBD_PORT_RESERVED, p -> number(p, "port", p.free().drbdPort())),
			of(Code.DRBD_PORT_RANGE, p -> number(p, "port", p.free().drbdPort())),
			removing(Code.DRBD_DEVICE, "Remove it and derive the device from the minor number"),
			removing(Code.DRBD_DEVICE_TWICE, "Remove it and derive the device from the minor number"),
			removing(Code.DRBD_META_DISK, "Remove it and use internal metadata"),
			of(Code.DRBD_UNKNOWN_OPTION, DrbdFixes::option),
			removing(Code.DRBD_SAID_TWICE, "Remove this duplicate"),
			removing(Code.DRBD_SWITCH_STAYS_ON, "Remove it here"),
			of(Code.DRBD_SECRET, p -> p.at(Statement.class).filter(s -> s.eContainer() instanceof Section).stream()
					.flatMap(s -> p.change((Section) s.eContainer(), "Set 'cram-hmac-alg sha1'", x -> Parameters.set(x, "cram-hmac-alg", "sha1")))),
			of(Code.DRBD_SECRET_LITERAL, DrbdFixes::secret),
			of(Code.DRBD_SECRET_LENGTH, DrbdFixes::secret),
			removing(Code.DRBD_AFTER, "Remove 'after'"),
			removing(Code.DRBD_BECOME_PRIMARY, "Remove 'become-primary-on'"),
			of(Code.DRBD_BOTH_PRIMARY, p -> p.change(Drbd.class, "Add 'dual-primary'", d -> {
				if (Statements.first(d, DualPrimary.class).isEmpty()) {
					d.getStatements().add(0, DesignFactory.eINSTANCE.createDualPrimary());
				}
			})),
			of(Code.DUAL_PRIMARY_PROTOCOL, p -> written(p, "protocol", "C")),
			of(Code.DUAL_PRIMARY_FENCING, DrbdFixes::fencing),
			of(Code.DRBD_UNFENCED, DrbdFixes::fencing),
			of(Code.DRBD_NO_PROTOCOL, p -> p.change(Drbd.class, "Use protocol C", d -> DrbdDefaults.restore(d, "protocol"))),
			of(Code.DUAL_PRIMARY_HANDLER, DrbdFixes::handler),
			of(Code.FENCING_HANDLER, DrbdFixes::handler),
			of(Code.DRBD_HANDLER, p -> p.arg("handler").equals("fence-peer") ? handler(p) : Stream.empty()),
			of(Code.FENCE_PEER_UNWRAPPED, DrbdFixes::wrapHandler),
			of(Code.DUAL_PRIMARY_RACE, DrbdFixes::raceWinner),
			of(Code.FAILOVER_PROTOCOL, p -> written(p, "protocol", "C")),
			of(Code.FAILOVER_FENCING, DrbdFixes::fencing),
			of(Code.DRBD_POLICY, p -> p.arg("parameter").equals("always-asbp") ? p.change(Statement.class, "Remove it", EcoreUtil::remove) : written(p, p.arg("parameter"), "disconnect")),
			removing(Code.DISK_ORDER, "Remove it"),
			removing(Code.DISK_FLUSHES, "Remove it"),
			of(Code.DUAL_PRIMARY_POLICY, p -> p.at(Setting.class).stream().flatMap(s -> safePolicies(s, p.arg("policy")).flatMap(v -> p.change(s, "Change to '" + v + "'", x -> Parameters.set(x, v))))),
			of(Code.RESYNC_ABOVE_LINK, p -> p.change(Setting.class, "Set 'rate " + third(p.arg("megabytes")) + "' (30% of the link speed)", s -> Parameters.set(s, third(p.arg("megabytes"))))),
			value(Code.WFC_TIMEOUT, "300s"),
			of(Code.WFC_FOREVER, p -> p.change(Drbd.class, "Add 'startup { wfc-timeout 300s  degr-wfc-timeout 120s }'", d -> {
				Section startup = Parameters.section(d, "startup");
				Map.of("wfc-timeout", "300s", "degr-wfc-timeout", "120s").forEach((key, time) -> {
					if (Settings.text(startup, key).filter(t -> !t.value().matches("0+[a-z]*")).isEmpty()) {
						Parameters.set(startup, key, time);
					}
				});
			})),
			value(Code.DEGR_WFC_TIMEOUT, "180s"),
			also(Code.DRBD_MINOR_TWICE, "derive", p -> p.at(Setting.class).stream().flatMap(s -> p.change(s, "Remove it and assign the number automatically", EcoreUtil::remove))));

	private DrbdFixes() {
	}

	/** Of a link's MB/s. */
	private static String third(String megabytes) {
		return Math.max(1, Long.parseLong(megabytes) * 3 * 100_000 / (1 << 20)) + "MiB/s";
	}

	private static void merge(Drbd second) {
		Drbd first = Statements.first((Cluster) second.eContainer(), Drbd.class).orElseThrow();
		first.getStatements().addAll(List.copyOf(second.getStatements()));
		EcoreUtil.remove(second);
	}

	private static Stream<Cure> between(Problem problem) {
		List<Node> nodes = Statements.all(problem.cluster(), Node.class);
		return nodes.size() < 2 ? Stream.empty()
				: problem.change(DrbdResource.class, "Add 'between " + nodes.get(0).getName() + ", " + nodes.get(1).getName() + "'",
						r -> r.getHosts().addAll(Statements.all((Cluster) r.eContainer().eContainer(), Node.class).subList(0, 2)));
	}

	private static void twoHosts(DrbdResource resource) {
		distinctHosts(resource);
		while (resource.getHosts().size() > 2) {
			resource.getHosts().remove(2);
		}
		if (resource.getHosts().size() == 1) {
			Statements.all((Cluster) resource.eContainer().eContainer(), Node.class).stream().filter(n -> !resource.getHosts().contains(n)).findFirst().ifPresent(resource.getHosts()::add);
		}
	}

	private static void distinctHosts(DrbdResource resource) {
		for (int i = resource.getHosts().size() - 1; i >= 0; i--) {
			if (resource.getHosts().indexOf(resource.getHosts().get(i)) < i) {
				resource.getHosts().remove(i);
			}
		}
	}

	/** Over the number that is written, else at the resource. */
	private static Stream<Cure> number(Problem problem, String key, long number) {
		String title = "Change to " + key + " " + number;
		return problem.at(Setting.class).isPresent() ? problem.change(Setting.class, title, s -> Parameters.set(s, String.valueOf(number)))
				: problem.change(DrbdResource.class, title, r -> Parameters.set(r, key, String.valueOf(number)));
	}

	private static Stream<Cure> option(Problem problem) {
		return problem.at(Option.class).filter(o -> o.eContainer() instanceof Block).stream()
				.flatMap(o -> Spelling.nearest(o.getKey(), problem.catalog().specs((Block) o.eContainer()).stream().map(SettingSpec::key).toList(), MOST).stream()
						.flatMap(k -> problem.change(o, "Change to '" + k + "'", x -> x.setKey(k))));
	}

	private static Stream<Cure> secret(Problem problem) {
		return problem.at(Setting.class).isPresent() ? problem.change(Setting.class, "Replace with 'shared-secret secret drbd'", s -> Parameters.set(s, Parameters.secret("drbd")))
				: problem.change(Option.class, "Replace with 'secret drbd'", o -> {
					o.getValues().clear();
					o.getValues().add(Parameters.secret("drbd"));
				});
	}

	/** Over what is written; an option in the way goes. */
	private static Stream<Cure> written(Problem problem, String key, String value) {
		String title = "Set '" + key + " " + value + "'";
		return problem.at(Setting.class).isPresent() ? problem.change(Setting.class, title, s -> Parameters.set(s, value))
				: problem.change(Option.class, title, o -> {
					o.getValues().clear();
					o.getValues().add(Parameters.text(value));
				});
	}

	private static boolean isLeftOut(Problem problem) {
		return problem.at(Setting.class).filter(s -> Replication.LEAVE_OUT.equals(s.getKey())).isPresent();
	}

	private static Stream<Cure> fencing(Problem problem) {
		return isLeftOut(problem) ? problem.change(Drbd.class, "Restore DRBD fencing and its handler", d -> DrbdDefaults.restore(d, "fencing", "fence-peer"))
				: written(problem, "fencing", "resource-and-stonith");
	}

	/** The stock handler replaces one that is unfit or missing. */
	private static Stream<Cure> handler(Problem problem) {
		if (isLeftOut(problem)) {
			return fencing(problem);
		}
		return problem.at(Statement.class).filter(s -> s instanceof Setting || s instanceof Option).stream()
				.flatMap(s -> problem.change(s, "Remove it and use the default fence-peer handler, " + problem.effective().replication().fencePeer().replaceFirst(".*/", ""), x -> {
					DrbdDefaults.restore(EcoreUtil2.getContainerOfType(x, Drbd.class), "fence-peer");
					EcoreUtil.remove(x);
				}));
	}

	private static Stream<Cure> raceWinner(Problem problem) {
		String node = problem.arg("node");
		// If the node is named already, a handler of the design's own is in the way.
		boolean isNamed = problem.at(Drbd.class).stream().flatMap(d -> Settings.list(d, RaceWinners.KEY).stream())
				.anyMatch(winner -> winner.value().equals(node));
		return isNamed ? Stream.empty() : problem.change(Drbd.class, "Add 'race-winner " + node + "'",
				drbd -> DrbdDefaults.addRaceWinner(drbd, node));
	}

	/** Only the path changes, so that the handler keeps its options. */
	private static Stream<Cure> wrapHandler(Problem problem) {
		String wrapper = problem.effective().replication().fencePeer();
		String packaged = "(?:/usr)?/lib/drbd/crm-fence-peer(?:\\.9)?\\.sh";
		return problem.at(Statement.class).filter(s -> s instanceof Setting || s instanceof Option).stream()
				.flatMap(s -> problem.change(s, "Use " + wrapper, x -> {
					EcoreUtil2.getAllContentsOfType(x, TextValue.class)
							.forEach(value -> value.setText(value.getText().replaceAll(packaged, wrapper)));
				}));
	}

	private static Stream<String> safePolicies(Setting setting, String option) {
		boolean written = setting.getValues().size() == 1 && setting.getValues().get(0) instanceof TextValue;
		return !written ? Stream.empty() : switch (option) {
			case "after-sb-0pri" -> Stream.of("discard-zero-changes", "disconnect");
			case "after-sb-1pri" -> Stream.of("discard-secondary", "disconnect");
			default -> Stream.of("disconnect");
		};
	}
}

package org.clusterwright.tests.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.clusterwright.core.editing.forms.EditTrial;
import org.clusterwright.core.editing.forms.Entries;
import org.clusterwright.core.editing.forms.FormEdit;
import org.clusterwright.core.editing.forms.FormEdits;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Template;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * With the defaults of any template, example or Add, a host that is neither a client nor a node reaches no port that
 * serves data or belongs to the cluster. Clients and nodes do reach theirs.
 */
@StartsPrograms
class ExposureLawTest {
	private static final List<String> STACKS = List.of("debian13", "el9");
	private static final List<String> UNITS = List.of("mariadb", "redis-server", "memcached", "smbd");
	/** From /etc/services and the programs' manuals, and not from the product's tables. */
	private static final List<String> DATA = ports("tcp", "21 111 139 389 445 636 662 873 1883 2049 2379 3260 3306 "
			+ "4420 5432 5672 6379 11211 20048 27017 32803", "udp", "111 662 20048 32769");
	private static final List<String> BETWEEN_NODES = ports("tcp", "2224 2380 3121 4369 4379 4444 4567 4568 7788 7789 "
			+ "7790 7791 21064 25672 49152 49215", "udp", "5405 5406 7410");
	private static final Set<String> FAR_AWAY = Set.of("198.51.100.9", "2001:db8:ffff::9");
	private static final String OF_DATA = ".*(sql|maria|redis|nfsserver|memcached|smbd).*";
	private static final int UNUSED_HOST = 222;

	private final Set<Map<String, String>> judged = new HashSet<>();

	@TempDir
	Path directory;

	private static List<String> ports(String one, String ofOne, String other, String ofOther) {
		return Stream.concat(Stream.of(ofOne.split(" ")).map(port -> one + "/" + port),
				Stream.of(ofOther.split(" ")).map(port -> other + "/" + port)).toList();
	}

	private static String created(Map<String, String> answers) {
		NewDesignReview review = NewDesignReview.of(new NewDesign(answers), Designs.LANGUAGE, () -> false);
		assertFalse(review.hasErrors(), answers::toString);
		return review.text();
	}

	@TestFactory
	Stream<DynamicTest> inATemplate() {
		List<Map<String, String>> all = new ArrayList<>();
		for (String stack : STACKS) {
			Stream.of(Template.values()).forEach(one -> all.add(Map.of("template", one.id(), "stack", stack)));
			for (String unit : UNITS) {
				all.add(Map.of("template", "custom", "stack", stack, "unit", unit));
			}
		}
		return Sweep.sample(all, 2, answers -> answers.get("stack")).stream()
				.map(answers -> dynamicTest(answers.toString(), () -> judge(created(answers))));
	}

	@TestFactory
	Stream<DynamicTest> inAnExample() throws IOException {
		List<String> all = new ArrayList<>();
		try (Stream<Path> files = Files.list(Designs.root().resolve("examples"))) {
			files.map(file -> "examples/" + file.getFileName()).sorted()
					.filter(name -> name.endsWith(".cluster") && !Designs.read(name).contains("stack rhcs3"))
					.forEach(all::add);
		}
		return Sweep.sample(all, 1, name -> name.matches(".*(redis|galera).*") ? name : "").stream()
				.map(name -> dynamicTest(name, () -> judge(Designs.read(name))));
	}

	@TestFactory
	Stream<DynamicTest> afterAnAdd() {
		List<DynamicTest> all = new ArrayList<>();
		for (String stack : STACKS) {
			String text = created(Map.of("template", "apache", "stack", stack));
			EffectiveCluster cluster = Designs.effective(text);
			for (FormEdit edit : Stream.of(FormArea.values()).flatMap(page -> FormEdits.of(page).stream())
					.filter(one -> one.adds() && one.applies().test(cluster.design(), Optional.empty())).toList()) {
				for (Map<String, String> typed : choices(cluster, edit)) {
					all.add(dynamicTest(stack + " " + edit.id() + " " + typed, () -> judge(added(text, edit, typed))));
				}
			}
		}
		return Sweep.sample(all, 2, test -> test.getDisplayName().matches(OF_DATA)).stream();
	}

	/** What the user must choose: a type, or a service's server. The hundreds of fence agents have no data. */
	private static List<Map<String, String>> choices(EffectiveCluster cluster, FormEdit edit) {
		List<Map<String, String>> choices = new ArrayList<>();
		edit.types().apply(cluster.design()).keySet().stream().sorted()
				.filter(type -> !type.matches("(stonith:)?(fence_|external/).*") || type.endsWith("fence_apc"))
				.forEach(type -> choices.add(Map.of(Entries.TYPE, type)));
		if (edit.id().equals("add-service")) {
			choices.add(Map.of("Server", "memcached"));
		} else if (edit.id().equals("add-with-disk")) {
			UNITS.forEach(unit -> choices.add(Map.of("Server", unit)));
		}
		return choices.isEmpty() ? List.of(Map.of()) : choices;
	}

	/** Enters what only the user knows. An Add of a data server must then go through. */
	private static String added(String text, FormEdit edit, Map<String, String> chosen) {
		Map<String, String> typed = new HashMap<>(chosen);
		EditTrial trial = EditTrial.of(Designs.LANGUAGE, text, edit, Optional.empty(), typed);
		if (trial.refusal().isPresent()) {
			trial.entries().asked().stream().filter(entry -> entry.value().isEmpty())
					.filter(entry -> !entry.label().matches("MAC.*|Server|Packages|Inst.*"))
					.forEach(entry -> typed.put(entry.label(), entry.label().startsWith("Size") ? "30GB" : "x1"));
			trial = EditTrial.of(Designs.LANGUAGE, text, edit, Optional.empty(), typed);
		}
		if (chosen.toString().matches(OF_DATA)) {
			assertEquals(Optional.empty(), trial.refusal());
		}
		return trial.text();
	}

	/** A default list of clients is the whole LAN, so the design is also tried with one host in its place. */
	private void judge(String design) throws IOException {
		judgeAsItIs(design);
		judgeAsItIs(design.replaceAll("(clients[ =][0-9.]+\\.)0/24", "$120"));
	}

	private void judgeAsItIs(String design) throws IOException {
		EffectiveCluster cluster = Designs.effective(design);
		Map<String, String> files = Reach.firewallFiles(cluster);
		if (!judged.add(files)) {
			return;
		}
		Set<String> addresses = new TreeSet<>();
		Set<String> peers = new TreeSet<>();
		Set<String> others = new TreeSet<>(FAR_AWAY);
		for (EffectiveNetwork network : cluster.networks().all()) {
			for (EffectiveNode node : cluster.nodes()) {
				cluster.networks().addresses(node, network).forEach(
						own -> (node == cluster.nodes().getFirst() ? addresses : peers).add(own.value().toString()));
			}
			network.subnets().forEach(subnet -> others.add(hostIn(subnet.value())));
		}
		for (EffectiveService service : cluster.services().all()) {
			service.addresses().forEach(address -> addresses.add(address.value()));
			clients(service).forEach(client -> others.add(hostIn(client)));
		}
		Reach reach = Reach.of(directory, files, addresses, Stream.concat(peers.stream(), others.stream()).toList(),
				Stream.concat(DATA.stream(), BETWEEN_NODES.stream()).toList());
		for (String host : others) {
			boolean isClient = cluster.services().all().stream().flatMap(ExposureLawTest::clients)
					.anyMatch(client -> client.contains(Address.parseAny(host)));
			Set<String> reached = reach.portsFor(host);
			reached.removeAll(isClient ? DATA : List.of());
			assertEquals(Set.of(), reached, host + "\n" + files + design);
		}
		assertClientsGetIn(cluster, reach, addresses);
		assertNodesGetIn(cluster, reach, peers);
	}

	private static Stream<Cidr> clients(EffectiveService service) {
		return service.clients().stream().map(client -> ValueType.Subnet.read(client.value()));
	}

	private static String hostIn(Cidr clients) {
		return clients.network().plus(clients.prefix() == clients.version().width() ? 0 : UNUSED_HOST).toString();
	}

	private static void assertClientsGetIn(EffectiveCluster cluster, Reach reach, Set<String> all) {
		for (EffectiveService service : cluster.services().all()) {
			List<String> ports = cluster.firewall().listeners(service).stream()
					.flatMap(used -> used.program().tcp().stream()).map(port -> "tcp/" + port).filter(DATA::contains)
					.toList();
			assertTrue(ports.isEmpty() || !service.clients().isEmpty(), service.reference());
			for (String address : service.addresses().isEmpty() ? all
					: service.addresses().stream().map(one -> one.value()).toList()) {
				clients(service).filter(client -> client.version() == IpVersion.of(address))
						.forEach(client -> ports.forEach(port -> assertTrue(reach.passes(hostIn(client), address, port),
								client + " " + address + " " + port)));
			}
		}
	}

	private static void assertNodesGetIn(EffectiveCluster cluster, Reach reach, Set<String> peers) {
		Set<String> needed = new TreeSet<>(Set.of("udp/5405", "tcp/2224"));
		Map<String, String> ofAgents = Map.of("redis", "tcp/6379", "galera", "tcp/4567", "pgsqlms", "tcp/5432",
				"controld", "tcp/21064", "VirtualDomain", "tcp/49215", "drbd", "tcp/7789");
		Stacks.resources(cluster).orElseThrow().resources().stream()
				.filter(resource -> resource.agent().startsWith("ocf:"))
				.map(resource -> resource.needs().type()).filter(ofAgents::containsKey)
				.forEach(type -> needed.add(ofAgents.get(type)));
		peers.forEach(peer -> needed.removeAll(reach.portsFor(peer)));
		assertEquals(Set.of(), needed);
	}
}

package org.clusterwright.status.console;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.ManagedService;
import org.clusterwright.model.text.WordList;
import org.clusterwright.remote.SshConnection;

/**
 * Finds the node that runs a guest. It asks libvirt and not the cluster manager, because a console is needed most
 * while a guest is being installed, is unmanaged, or has failed its monitor.
 */
public final class GuestSearch {
	private static final String DEFAULT_URI = "qemu:///system";
	private static final Duration PATIENCE = Duration.ofSeconds(30);
	private static final int MOST_BYTES = 1 << 20;
	/**
	 * Its arguments are the design's name, resource ID, definition and URI; what the running CIB says comes first.
	 * Like the VirtualDomain agent, it takes libvirt's name from the definition. A name of digits is replaced by the
	 * UUID, because virsh would take it for the ID of another guest.
	 */
	private static final String SCRIPT = """
			export LC_ALL=C
			resource=$2
			parameter() { timeout 5 crm_resource --resource "$resource" --get-parameter "$1" 2> /dev/null; }
			config=$(parameter config) && uri=$(parameter hypervisor) || uri=
			uri=${uri:-$4}
			ask() { timeout 20 virsh --quiet --connect "$uri" "$@"; }
			name=$(timeout 5 sed -n 's,^[[:space:]]*<name>\\(.*\\)</name>[[:space:]]*$,\\1,p' "${config:-$3}" \\
				2> /dev/null | head -n 1)
			active=$(ask list --name) || exit
			printf '\\n%s\\n' "uri $uri" "config $config" "defined $name"
			name=${name:-$1}
			printf '%s\\n' "$active" | sed -n 's/^./active &/p'
			printf '%s\\n' "$active" | grep -qxF -e "$name" || exit 0
			case $name in *[!0-9]*) ;; *)
				for uuid in $(ask list --uuid); do [ "$(ask domname "$uuid")" != "$name" ] || name=$uuid; done ;;
			esac
			state=$(ask domstate --domain "$name") || exit
			printf '%s\\n' "domain $name" "state $state" ${SUDO_USER:+"sudo yes"}
			ask dumpxml --domain "$name"
			""";

	/** Called for all nodes at once, each on a thread of its own. */
	@FunctionalInterface
	public interface Connections {
		SshConnection to(String node) throws IOException;
	}

	private record Answer(String node, String text, Optional<String> failure) {
		Stream<String> values(String key) {
			return text.lines().takeWhile(line -> !line.startsWith("<domain "))
					.filter(line -> line.startsWith(key + " ")).map(line -> line.substring(key.length() + 1));
		}

		String value(String key) {
			return values(key).findFirst().orElse("");
		}
	}

	private final String guest;
	private final Optional<ManagedService> service;

	/** @param guest its name in the design, the ID of its resource, or its name in libvirt */
	public GuestSearch(EffectiveCluster cluster, String guest) {
		this.guest = guest;
		service = ManagedService.all(cluster).stream()
				.filter(s -> s.service().isVm() && (s.name().equals(guest) || s.ids().contains(guest))).findFirst();
	}

	private Optional<String> parameter(String key) {
		return service.flatMap(s -> s.service().parameter(key)).map(parameter -> parameter.value().value());
	}

	/** Changes nothing on the nodes. A node that cannot be asked matters only if no other runs the guest. */
	public RunningGuest find(List<String> nodes, Connections connections) throws IOException {
		List<String> words = List.of("sh", service.map(ManagedService::name).orElse(guest),
				service.flatMap(s -> s.ids().stream().findFirst()).orElse(guest),
				parameter("xmlfile").orElse("/dev/null"),
				parameter("hypervisor-uri").filter(uri -> !uri.equals("auto")).orElse(DEFAULT_URI));
		List<CompletableFuture<Answer>> asked = nodes.stream().map(node -> CompletableFuture.supplyAsync(
				() -> ask(node, words, connections), Thread.ofPlatform().daemon().name("guests")::start)).toList();
		List<Answer> answers = asked.stream().map(CompletableFuture::join).toList();
		List<Answer> active = answers.stream().filter(answer -> !answer.value("domain").isEmpty()).toList();
		// During a live migration, the other node has a paused copy.
		List<Answer> unpaused = active.stream().filter(answer -> !answer.value("state").equals("paused")).toList();
		List<Answer> hosts = unpaused.isEmpty() ? active : unpaused;
		if (hosts.isEmpty()) {
			throw notFound(answers);
		}
		if (hosts.size() > 1) {
			throw new ConsoleRefusal(guest + " is active on " + WordList.of(hosts.stream().map(Answer::node).toList())
					+ ". If it is migrating, try again. Otherwise stop all copies but one now: they can corrupt its "
					+ "disks.");
		}
		Answer host = hosts.getFirst();
		Element devices = new XmlParser().read(host.text().substring(host.text().indexOf("\n<domain ") + 1)).tree()
				.stream().flatMap(part -> part instanceof Element root ? root.element("devices").stream() : Stream.of())
				.findFirst().orElseThrow(() -> new IOException(host.node() + " did not list the devices of " + guest));
		return new RunningGuest(guest, host.node(), host.value("domain"), host.value("state"), host.value("uri"),
				!host.value("sudo").isEmpty(), devices);
	}

	private Answer ask(String node, List<String> words, Connections connections) {
		try (InputStream in = connections.to(node).readAsRoot(SCRIPT, words, PATIENCE)) {
			return new Answer(node, new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8), Optional.empty());
		} catch (IOException e) {
			return new Answer(node, "", Optional.of(node + ": " + IoMessages.of(e).replace("\n", "; ")));
		}
	}

	private IOException notFound(List<Answer> answers) {
		String failures = answers.stream().flatMap(a -> a.failure().stream()).collect(Collectors.joining("\n"));
		List<String> others = answers.stream().flatMap(a -> a.values("active")).distinct().sorted().toList();
		String running = others.isEmpty() ? "" : " libvirt runs " + WordList.of(others) + ".";
		if (!failures.isEmpty()) {
			return new IOException(guest + " was not found, but may run on a node that could not be asked." + running
					+ " Check that these nodes and their libvirt are up, and that you have root or sudo there:\n"
					+ failures);
		}
		boolean isManaged = service.isPresent() || answers.stream().anyMatch(a -> !a.value("config").isEmpty());
		// Without its definition, its name in libvirt was a guess.
		boolean isCertain = others.isEmpty() || answers.stream().anyMatch(a -> !a.value("defined").isEmpty());
		String advice = isManaged
				? "Start it in the Status view or with \"clusterwright operate\": enable it if it is disabled, "
						+ "or clean it up if it has failed."
				: "No resource of that name was found either; check the name.";
		return new ConsoleRefusal(guest + " is not running on any node" + (isCertain ? ". " : " under that name. ")
				+ advice + running);
	}
}

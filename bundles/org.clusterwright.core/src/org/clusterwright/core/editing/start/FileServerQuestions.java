package org.clusterwright.core.editing.start;

import static org.clusterwright.core.editing.start.Elements.MAKE;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.model.agents.ParameterKind;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.ServiceAddresses;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.stack.Stacks;

/** What a file server shares, with whom, and over which protocols. {@code floating} adds the service's address to a resource. */
record FileServerQuestions(Interview ask, Cluster cluster, Network lan, String suffix, Function<Block, ServiceResource> floating) {
	void build(Service service, ServiceResource fs) {
		String protocols = ask.choice(id("protocols"), "nfs", List.of("nfs", "smb", "both"));
		String directory = ask.required(id("mountpoint"), protocols.equals("nfs") ? "/srv/nfs" : "/srv/files").replaceFirst("(?<=.)/$", "");
		ask.set(fs, "mountpoint", directory, id("mountpoint"));
		List<String> clients = Interview.words(ask.required(id("clients"), lan.getSubnet().toString()));
		List<String> hosts = clients.stream().map(FileServerQuestions::host).distinct().toList();
		if (Stacks.catalog(cluster).spec("service", "clients").isPresent() && hosts.stream().allMatch(ValueType.SUBNET::accepts)) {
			ask.setAll(service, "clients", hosts, id("clients"));
		}
		boolean exportfs = Stacks.catalog(cluster).resourceAgents().of("exportfs").isPresent();
		List<String> exported = exportfs || !protocols.equals("nfs") ? exported(directory) : List.of(directory);
		ServiceResource ip = protocols.equals("smb") ? floating.apply(fs)
				: exportfs ? nfs(service.getName(), fs, directory, exported, clients) : nfsByExportTree(service.getName(), fs, clients);
		if (!protocols.equals("nfs")) {
			Elements.start(ip, "script", "smb");
			samba(service, directory, exported, clients);
		}
	}

	private List<String> exported(String directory) {
		List<String> exported = Stream.of(ask.required(id("export"), directory + "/export").split("\\s*,\\s*", -1)).map(d -> d.replaceFirst("(?<=.)/$", "")).distinct().toList();
		if (exported.contains(directory)) {
			ask.reject(id("export"), "The mount point also holds the server's own state. Mount it one level up, or share a directory below " + directory);
		} else if (!exported.stream().allMatch(d -> d.startsWith(directory + "/") && !d.matches(".*/\\.{0,2}/.*|.*/\\.{1,2}"))) {
			ask.reject(id("export"), "Enter a directory below " + directory);
		}
		Stream.of("/state", "/samba").map(own -> directory + own).filter(own -> exported.stream().anyMatch(d -> (d + "/").startsWith(own + "/"))).findFirst()
				.ifPresent(own -> ask.reject(id("export"), "Enter another directory: the server keeps its own state in " + own));
		return exported;
	}

	/** Returns the address, which starts last and stops first; otherwise clients get stale file handles during a failover. */
	private ServiceResource nfs(String name, ServiceResource fs, String directory, List<String> exported, List<String> clients) {
		ServiceResource server = Elements.start(fs, "nfsserver", name + "_server");
		ask.comments.put(server, "The lock state fails over with the data, but stays outside the export.");
		Parameters.set(server, "nfs-shared-infodir", directory + "/state");
		Parameters.set(server, "nfs-no-notify", "true");
		int count = 0;
		for (String path : exported) {
			for (String client : clients) {
				ServiceResource export = Elements.start(server, "exportfs", numbered(name + "_export", count++));
				ask.set(export, "directory", path, id("export"));
				ask.set(export, "clientspec", ParameterKind.bracketed(host(client)), id("clients"));
				Parameters.set(export, "fsid", String.valueOf(exported.indexOf(path) + 1));
				Parameters.set(export, "options", access(client));
			}
		}
		ServiceResource ip = floating.apply(server);
		// NFSv3 clients reclaim their locks only if the notification comes from the address that they mounted.
		Parameters.set(Elements.start(ip, "nfsnotify", name + "_notify"), "source-host", ServiceAddresses.OWN);
		// sm-notify refuses an address without a name.
		ask.set(ip, ServiceAddresses.HOST_NAME, ask.required(id("address-name"), name.replace('_', '-')), id("address-name"));
		return ip;
	}

	private ServiceResource nfsByExportTree(String name, ServiceResource fs, List<String> clients) {
		ServiceResource export = Elements.start(fs, "nfsexport", name + "_export");
		for (int i = 0; i < clients.size(); i++) {
			ServiceResource client = Elements.start(export, "nfsclient", numbered(name + "_clients", i));
			ask.set(client, "target", host(clients.get(i)), id("clients"));
			Parameters.set(client, "options", access(clients.get(i)));
		}
		return floating.apply(fs);
	}

	/** A standalone server whose accounts and identity fail over with the data. */
	private void samba(Service service, String directory, List<String> exported, List<String> clients) {
		List<String> names = Interview.words(ask.required(id("share"),
				exported.size() == 1 ? service.getName() : exported.stream().map(d -> d.substring(d.lastIndexOf('/') + 1)).collect(Collectors.joining(", "))));
		if (!names.stream().allMatch(name -> name.matches("(?!(?i:global|homes|printers)$)[\\w$.-]{1,80}"))) {
			ask.reject(id("share"), "Use letters, digits, '_', '-' and '.', and not one of Samba's own sections");
		} else if (names.stream().map(name -> name.toLowerCase(Locale.ROOT)).distinct().count() != exported.size() || names.size() != exported.size()) {
			ask.reject(id("share"), "Enter a different name for each directory");
		}
		String shares = IntStream.range(0, Math.min(names.size(), exported.size())).mapToObj(i -> "\n[" + names.get(i) + "]\npath = " + exported.get(i) + "\nread only = no\n")
				.collect(Collectors.joining());
		if (clients.stream().anyMatch(c -> c.endsWith("(ro)")) && ask.peek(id("protocols")).equals("smb")) {
			ask.reject(id("clients"), "Samba grants write access by account, not by host; remove (ro)");
		}
		String netbios = service.getName().replaceAll("[^A-Za-z0-9]", "-").replaceFirst("(?<=^.{15}).*", "").toUpperCase(Locale.ROOT);
		// Where the firewall cannot tell the clients apart, Samba does.
		String allowed = Settings.find(service, "clients").isPresent() ? ""
				: clients.stream().map(c -> host(c).replaceFirst("^\\*$", "ALL").replaceFirst("^\\*\\.", ".")).collect(Collectors.joining(" ", "hosts allow = 127.0.0.1 ", "\n"));
		Raw file = ask.put(cluster, MAKE.createRaw(), id("share"));
		file.setPath("/etc/samba/smb.conf");
		file.setAnchor(WholeTexts.ANCHOR);
		file.setText("""

				[global]
				netbios name = %1$s
				security = user
				%2$sprivate dir = %3$s/samba/private
				state directory = %3$s/samba/state
				""".formatted(netbios, allowed, directory) + shares);
	}

	/** A client may end in (ro) or (rw), as in /etc/exports. */
	private static String host(String client) {
		return client.replaceFirst("(?<=.)\\(r[ow]\\)$", "");
	}

	private static String access(String client) {
		return client.endsWith("(ro)") ? "ro" : "rw,sync";
	}

	private static String numbered(String name, int index) {
		return index == 0 ? name : name + (index + 1);
	}

	private String id(String question) {
		return question + suffix;
	}
}

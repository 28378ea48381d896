package org.clusterwright.core.runbook;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Function;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.data.DataMount;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;

/** The file systems that fail over with guests' images on them. They are mounted by hand for the installation. */
final class GuestStores {
	private record Store(DataMount mount, DiskAccess access, EffectiveNode node) {
	}

	private final RunbookCluster site;
	/** By their mount points, so the outer ones come first. */
	private final SequencedMap<String, Store> stores = new TreeMap<>();
	private final Map<String, EffectiveNode> guestNodes = new HashMap<>();

	GuestStores(RunbookCluster site) {
		this.site = site;
		site.cluster().guests().described().forEach(this::add);
	}

	/** All file systems of one guest are mounted on the node of its first. */
	private void add(EffectiveGuest guest) {
		DataPlaces places = DataPlaces.of(site.cluster());
		List<DataMount> mounts = new ArrayList<>(places.storesOf(guest));
		mounts.removeIf(mount -> places.servicesOf(mount).isEmpty());
		mounts.sort(Comparator.comparing(mount -> !stores.containsKey(mount.point())));
		for (DataMount mount : mounts) {
			DiskAccess access = DiskAccess.of(site, places.servicesOf(mount).getFirst(), mount.device());
			stores.putIfAbsent(mount.point(), new Store(mount, access, nodeOf(guest).orElse(access.node())));
			guestNodes.putIfAbsent(guest.name().value(), stores.get(mount.point()).node());
		}
	}

	boolean isEmpty() {
		return stores.isEmpty();
	}

	boolean has(String point) {
		return stores.containsKey(DataPlaces.plain(point));
	}

	/** Where its images are mounted; empty if it has none on these file systems. */
	Optional<EffectiveNode> nodeOf(EffectiveGuest guest) {
		return Optional.ofNullable(guestNodes.get(guest.name().value()));
	}

	void mount(DocumentBuilder out) {
		if (!isEmpty()) {
			out.text("Mount the file systems that are to hold the guests' images. Each is on one node at a time.");
			site.runEach(out, node -> commands(node, List.copyOf(stores.values()), store -> {
				List<String> lines = new ArrayList<>(store.access().take());
				String point = quote(store.mount().point());
				lines.addAll(List.of("mkdir -p " + point, "mount " + quote(store.mount().device()) + " " + point));
				return lines;
			}));
		}
	}

	/** Two file systems may share a device below them, so all are unmounted before any is given back. */
	void release(DocumentBuilder out) {
		if (!isEmpty()) {
			out.text("Once all guests are shut off, release their file systems for " + site.manager() + ".");
			List<Store> inward = List.copyOf(stores.reversed().values());
			site.runEach(out, node -> {
				List<String> lines = new ArrayList<>(
						commands(node, inward, store -> List.of("umount " + quote(store.mount().point()))));
				lines.addAll(commands(node, inward, store -> store.access().giveBack()));
				return lines;
			});
		}
	}

	private static List<String> commands(EffectiveNode node, List<Store> all, Function<Store, List<String>> lines) {
		return all.stream().filter(store -> store.node() == node).map(lines).filter(chain -> !chain.isEmpty())
				.map(CommandChain::of).distinct().toList();
	}
}

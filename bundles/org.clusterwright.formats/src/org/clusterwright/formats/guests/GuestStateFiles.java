package org.clusterwright.formats.guests;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.text.DataLines;

/** What makes UEFI variables and the state of a TPM follow their guest: a program, libvirt's hook, and the stores. */
public final class GuestStateFiles implements NativeFormat, ImportableFormat {
	public static final String PROGRAM = "/usr/local/sbin/clusterwright-guest-state";
	public static final String HOOK = "/etc/libvirt/hooks/qemu.d/clusterwright-guest-state";
	private static final String STORES = "/etc/libvirt/guest-state.d";
	private static final String HEADING = "# The store for the UEFI variables and the TPM of ";

	/** The file that names a guest's store. A guest that is renamed keeps its UUID, also while it runs. */
	public static String pathOf(EffectiveGuest guest) {
		return STORES + "/" + guest.uuid().value().toLowerCase(Locale.ROOT) + ".conf";
	}

	/** Whether it is one of the files that this format writes. */
	public static boolean isOwn(String path) {
		return path.equals(PROGRAM) || path.equals(HOOK) || path.startsWith(STORES + "/");
	}

	/** The store that the text of such a file names. */
	public static Optional<String> storeIn(String text) {
		return text.lines().filter(line -> line.startsWith("/")).findFirst();
	}

	@Override
	public String id() {
		return "guest-state";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		List<NativeFile> files = new ArrayList<>(compared(cluster));
		if (!files.isEmpty()) {
			Origin origin = new Origin.Default(cluster.design(), "libvirt keeps this state in files of one node");
			files.add(script(PROGRAM, "guest_state.py", NativeSyntax.PLAIN, origin));
			files.add(script(HOOK, "guest-state-hook.sh", NativeSyntax.SHELL, origin));
		}
		return files;
	}

	private static NativeFile script(String path, String source, NativeSyntax syntax, Origin origin) {
		return new NativeFile.Whole(new NativePath(path), 0755, syntax,
				new TracedWriter().put(origin, DataLines.text(GuestStateFiles.class, source)).finish(),
				Optional.empty());
	}

	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveGuest guest : cluster.guests().described()) {
			Optional<Effective<String>> store = GuestStates.store(cluster, guest);
			if (store.isPresent()) {
				TracedWriter out = new TracedWriter();
				out.line(new Origin.Default(guest.design(), PROGRAM), HEADING + guest.name().value());
				out.line(store.get().origin(), store.get().value());
				files.add(new NativeFile.Whole(new NativePath(pathOf(guest)), 0644, NativeSyntax.PLAIN, out.finish(),
						Optional.empty()));
			}
		}
		return files;
	}

	@Override
	public boolean wants(String path) {
		return path.matches(".*/guest-state\\.d/[^/]+\\.conf");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(STORES + "/*.conf"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return file.text().startsWith(HEADING);
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return storeIn(text).map(store -> new NativeFact("state of " + fileName(path), store, text.indexOf(store),
				store.length())).stream().toList();
	}

	private static String fileName(String path) {
		return path.substring(path.lastIndexOf('/') + 1);
	}

	/** A store that is a file follows from the guest's other storage, and needs no statement. */
	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		if (files.isEmpty()) {
			return;
		}
		EffectiveCluster cluster = draft.effective();
		for (EffectiveGuest guest : cluster.guests().described()) {
			files.stream().filter(file -> fileName(file.path()).equals(fileName(pathOf(guest))))
					.flatMap(file -> storeIn(file.text()).stream()).findFirst()
					.filter(_ -> guest.stateDisk().isEmpty()).ifPresent(store -> addDisk(cluster, guest, store));
		}
	}

	private static void addDisk(EffectiveCluster cluster, EffectiveGuest guest, String device) {
		GuestDisk disk = DesignFactory.eINSTANCE.createGuestDisk();
		disk.setState(true);
		cluster.replication().at(device).ifPresent(resource -> disk.setResource(resource.design()));
		cluster.volumes().at(device).ifPresent(volume -> disk.setVolume(volume.design()));
		if (disk.getResource() != null || disk.getVolume() != null) {
			Insertions.put(guest.design(), disk);
		}
	}
}

package org.clusterwright.core.bundle.packing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import org.clusterwright.core.bundle.packing.PackingItem.Kind;

/**
 * One of the user's files that install.sh installs like the design's own.
 *
 * @param path  on the nodes
 * @param item  the file itself, or the directory that it is in
 */
public record SuppliedFile(String path, PackingItem item) {
	/** In a collected folder as in a bundle. */
	public static final String DIRECTORY = "supplied";
	private static final Pattern INSTALLABLE = Pattern.compile("(?!/var/lib/clusterwright/)(/[\\w.+:@%=,-]+)+");
	private static final Pattern FOR_TLS = Pattern.compile(".*\\.(pem|crt|cer|key)");

	/**
	 * Of a directory, only certificates and keys count. The rest may be a service's first data, which supply.sh copies
	 * once, and which a later bundle must not replace. A resource gets all of its keys and certificates, or none.
	 */
	public static List<SuppliedFile> in(Shipment shipment) {
		List<SuppliedFile> carried = carried(shipment);
		Set<String> incomplete = new HashSet<>();
		for (SuppliedFile file : carried) {
			if (file.isCredential(shipment) && !isInstallable(file.path)) {
				incomplete.add(file.item.why());
			}
		}
		return carried.stream().filter(file -> file.isCredential(shipment) ? !incomplete.contains(file.item.why())
				: file.path.equals(file.item.name()) && isInstallable(file.path)).toList();
	}

	/** Also those that only supply.sh copies. */
	public static List<SuppliedFile> carried(Shipment shipment) {
		List<SuppliedFile> files = new ArrayList<>();
		for (PackingItem item : shipment.list().of(Kind.FILE)) {
			for (String path : shipment.collected().map(collected -> collected.pathsOf(item)).orElse(List.of())) {
				files.add(new SuppliedFile(path.substring(DIRECTORY.length()), item));
			}
		}
		return files;
	}

	public SuppliedContent content(Shipment shipment) {
		return shipment.collected().orElseThrow().contentOf(DIRECTORY + path);
	}

	/** The ending also finds a form that is not known here, so that it does not stay behind alone. */
	private boolean isCredential(Shipment shipment) {
		return content(shipment).isCredential() || isNamedForTls(path);
	}

	public static boolean isNamedForTls(String path) {
		return FOR_TLS.matcher(path).matches();
	}

	/** Whether MANIFEST can name the path. */
	public static boolean isInstallable(String path) {
		return INSTALLABLE.matcher(path).matches();
	}
}

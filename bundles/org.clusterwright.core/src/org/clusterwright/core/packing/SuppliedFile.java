package org.clusterwright.core.packing;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import org.clusterwright.core.packing.PackingItem.Kind;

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
	 * once, and which a later bundle must not replace.
	 */
	public static List<SuppliedFile> in(Shipment shipment) {
		List<SuppliedFile> files = new ArrayList<>();
		for (PackingItem item : shipment.list().of(Kind.FILE)) {
			for (String carried : shipment.cargo().map(cargo -> cargo.pathsOf(item)).orElse(List.of())) {
				String path = carried.substring(DIRECTORY.length());
				if (isInstallable(path) && (path.equals(item.name()) || FOR_TLS.matcher(path).matches())) {
					files.add(new SuppliedFile(path, item));
				}
			}
		}
		return files;
	}

	/** Whether MANIFEST can name the path. */
	public static boolean isInstallable(String path) {
		return INSTALLABLE.matcher(path).matches();
	}
}

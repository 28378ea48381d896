package org.clusterwright.model.edit;

import java.util.regex.Pattern;

import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.text.AsciiWords;
import org.eclipse.emf.ecore.EObject;

/** What a name may contain, and which elements must not share one. */
public final class Names {
	/** What every native format, path and shell script can carry unquoted, behind a first letter or digit. */
	private static final String SAFE = "_.+:@-";
	private static final int LONGEST = 64;
	private static final Pattern XML_ID = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_.-]*+");

	private Names() {
	}

	/** Whether the element may have this name. A floating address may have a prefix length, and a disk may be in a subdirectory of /dev. */
	public static boolean isSafe(EObject element, String name) {
		if (element instanceof ResourceStatement) {
			return XML_ID.matcher(name).matches();
		}
		String plain = !name.contains("/") ? name
				: element instanceof Disk ? name.replaceFirst("^(cciss|ida|rd|mapper|disk/by-id|disk/by-path)/", "")
				: variant(element).equals("ip") ? name.replaceFirst("/[0-9]{1,3}$", "") : name;
		return plain.length() <= LONGEST && AsciiWords.isWord(plain, SAFE) && SAFE.indexOf(plain.charAt(0)) < 0;
	}

	/** What tells apart elements of one class with the same name: the type of a resource, the IP version of a host. Empty for all others. */
	public static String variant(EObject element) {
		return switch (element) {
			case ResourceDefinition d -> String.valueOf(d.getType());
			case ServiceResource r -> String.valueOf(r.getType());
			case Host h when h.getAddress() != null -> h.getAddress().version().toString();
			case null, default -> "";
		};
	}

	/** Whether two elements need different names. */
	public static boolean compete(EObject one, EObject other) {
		return one != other && one.eClass() == other.eClass() && variant(one).equals(variant(other));
	}
}

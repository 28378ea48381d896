package org.clusterwright.tests.guests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;

import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.dsl.ide.fixes.QuickFix;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.tests.Designs;

/** Designs with guests in image files on file systems that fail over. */
public final class ImageDesigns {
	/** What {@code new} writes for one guest. */
	public static final String ONE = Designs.read("testdata/machines/images.cluster");
	/** With four file systems, of which those of mail and wiki are normally on the second node. */
	public static final String SEVERAL = Designs.read("testdata/diagram/guest-images.cluster");
	public static final String VM = "vm vm1 in prefer_node1 { runs-with service:store1  migrate restart }";
	public static final String STATED = "primitive vm1 VirtualDomain { meta allow-migrate=true  op defaults"
			+ "  params config=/var/lib/libvirt/cluster/definitions/vm1.xml }";
	public static final String STORE = "/var/lib/libvirt/images/store1";

	private ImageDesigns() {
	}

	/** The codes of the problems that concern a guest's image. */
	public static List<String> problems(String design) {
		return Designs.LANGUAGE.validate(design).findings().stream()
				.filter(found -> found.isError() || found.code().id().matches("storage-untied|guest-image-.*"))
				.map(found -> found.code().id()).sorted().toList();
	}

	/** Applies the only quick fix of a problem. */
	public static String fixed(String design, String code) {
		ParsedDesign parsed = Designs.LANGUAGE.validate(design);
		List<QuickFix> fixes = parsed.findings().stream().filter(found -> found.code().id().equals(code))
				.flatMap(found -> QuickFixes.of(parsed, found).stream()).toList();
		assertEquals(1, fixes.size(), code);
		EditResult result = new QuickFixes(Designs.LANGUAGE).edit(design, fixes.getFirst());
		return Replacement.apply(design, ((EditResult.Edited) result).replacements());
	}
}

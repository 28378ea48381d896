package org.clusterwright.dsl.ide.fixes;

import static org.clusterwright.dsl.ide.fixes.FixRule.also;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.EObject;

/** Gives SBD a disk that all nodes share and that holds nothing else. */
final class SbdDiskFixes {
	static final List<FixRule> RULES = List.of(also(Code.WRONG_BLOCK_DEVICE, "sbd-shared", SbdDiskFixes::share),
			also(Code.WRONG_BLOCK_DEVICE, "sbd-disk", SbdDiskFixes::addDisk));
	private static final Set<String> KEYS = Set.of("devices", "sbd_device", "sbd-device", "SBD_DEVICE");

	private SbdDiskFixes() {
	}

	/** Only for a disk that the design uses for nothing else. */
	private static Stream<Cure> share(Problem problem) {
		return Statements.all(problem.cluster(), Disk.class).stream()
				.filter(disk -> problem.values("unshared").contains("/dev/" + disk.getName()))
				.flatMap(disk -> problem.change(disk, "All nodes see the same " + disk.getName() + ": set 'shared yes'",
						same -> Parameters.set(same, "shared", "yes")));
	}

	private static Stream<Cure> addDisk(Problem problem) {
		Set<String> taken = Set.copyOf(EObjects.all(problem.cluster(), Disk.class).map(Disk::getName).toList());
		String name = taken.contains("mapper/sbd") ? NextFree.name("mapper/sbd", taken) : "mapper/sbd";
		return problem.values("sbd").stream().flatMap(old -> problem.change(problem.cluster(),
				"Add the shared disk " + name + " for SBD", design -> {
					replace(design, old, "/dev/" + name);
					Disk disk = DesignFactory.eINSTANCE.createDisk();
					disk.setName(name);
					disk.setSize(Size.parse("10MiB"));
					Insertions.put(design, disk);
				}));
	}

	/** The fence device and the daemon's own settings may both name the disk, among others. */
	private static void replace(Cluster design, String old, String device) {
		String word = "(?<![^\\s,;\"'=])" + Pattern.quote(old) + "(?![^\\s,;\"'])";
		String replacement = Matcher.quoteReplacement(device);
		for (TextValue value : EObjects.all(design, TextValue.class).toList()) {
			if (KEYS.contains(keyOf(value.eContainer()))) {
				value.setText(value.getText().replaceAll(word, replacement));
			}
		}
		for (Raw raw : EObjects.all(design, Raw.class).toList()) {
			if (String.valueOf(raw.getPath()).endsWith("/sbd") && raw.getText() != null) {
				raw.setText(raw.getText().replaceAll(word, replacement));
			}
		}
	}

	private static String keyOf(EObject holder) {
		return String.valueOf(switch (holder) {
			case Setting setting -> setting.getKey();
			case CibPair pair -> pair.getKey();
			case ConfigEntry entry -> entry.getKey();
			case Option option -> option.getKey();
			default -> "";
		});
	}
}

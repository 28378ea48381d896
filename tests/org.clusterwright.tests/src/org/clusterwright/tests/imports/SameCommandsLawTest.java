package org.clusterwright.tests.imports;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The same files and commands give the same design, however they were written down. */
class SameCommandsLawTest {
	private static final String PASSWORD = "Not-Told-4711";
	private static final String COROSYNC = """
			totem {
			    version: 2
			    cluster_name: mill
			    token: 7000
			}
			nodelist {
			    node {
			        ring0_addr: 192.0.2.1
			        name: a
			        nodeid: 1
			    }
			    node {
			        ring0_addr: 192.0.2.2
			        name: b
			        nodeid: 2
			    }
			}
			quorum {
			    provider: corosync_votequorum
			    two_node: 1
			}
			""";
	private static final String DRBD = """
			resource r0 {
			    device /dev/drbd0;
			    disk /dev/sdb1;
			    meta-disk internal;
			    on a { address 192.0.2.1:7789; }
			    on b { address 192.0.2.2:7789; }
			}
			""";
	private static final List<String> COMMANDS = List.of(
			"pcs stonith create f fence_apc ip=192.0.2.8 username=u password=" + PASSWORD
					+ " pcmk_host_map=\"a:1;b:2\"",
			"pcs resource create vip IPaddr2 ip=192.0.2.50 cidr_netmask=24",
			"pcs resource create web systemd:nginx",
			"pcs constraint colocation add web with vip INFINITY",
			"pcs constraint order vip then web",
			"pcs property set stonith-timeout=90s");
	private static final String SEPARATE = design(List.of(file("/etc/corosync/corosync.conf", COROSYNC),
			file("/etc/drbd.d/r0.res", DRBD), file("/commands", String.join("\n", COMMANDS) + "\n")));

	static IntStream seeds() {
		return IntStream.range(0, Sweep.size(6, 100));
	}

	private static FoundFile file(String path, String text) {
		return new FoundFile(path, path, Optional.empty(), text, true);
	}

	private static String design(String text) {
		return design(List.of(file("/text", text)));
	}

	private static String design(List<FoundFile> files) {
		return new DesignImport(Designs.LANGUAGE).read(files, List.of()).text().replaceAll("(?m)^ *//.*\n", "");
	}

	private static String hereDocument(Random random, String path, String text) {
		List<String> openings = List.of("cat > %s <<'EOF'", "cat <<EOF >%s", "sudo tee %s << \"EOF\" > /dev/null",
				"cat <<-EOF | sudo tee %s");
		return openings.get(random.nextInt(openings.size())).formatted(path) + "\n" + text + "EOF";
	}

	/** The files come anywhere between the commands. */
	private static List<String> parts(Random random) {
		List<String> parts = new ArrayList<>(COMMANDS);
		parts.add(random.nextInt(parts.size() + 1), hereDocument(random, "/etc/corosync/corosync.conf", COROSYNC));
		parts.add(random.nextInt(parts.size() + 1), hereDocument(random, "/etc/drbd.d/r0.res", DRBD));
		return parts;
	}

	@Test
	void theSeparateFilesGiveAllFacts() {
		assertHas(SEPARATE, "token 7s", "resource r0", "primitive vip", "colocation web with vip", "stonith-timeout");
		assertFalse(SEPARATE.contains(PASSWORD), SEPARATE);
	}

	@Test
	void aDescriptionDoesNotTellAPassword() {
		String design = design(String.join("\n", COMMANDS) + "\ncrm configure primitive d Dummy description=\"u / "
				+ PASSWORD + "\"\n");
		assertHas(design, "description=secret");
		assertFalse(design.contains(PASSWORD), design);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void asAScript(int seed) {
		String script = "#!/bin/sh\nset -e\n" + String.join("\n", parts(new Random(seed * 7919L))) + "\n";
		assertEquals(SEPARATE, design(script), script);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void asNotesWithAndWithoutFences(int seed) {
		Random random = new Random(seed * 7919L);
		StringBuilder notes = new StringBuilder("# How we built it\n\n");
		for (String part : parts(random)) {
			notes.append("Then we ran this on the first node:\n\n").append(switch (random.nextInt(seed % 2 + 2)) {
				case 0 -> part + "\n";
				case 1 -> part.indent(4);
				default -> "```sh\n" + part + "\n```\n";
			}).append('\n');
		}
		assertEquals(SEPARATE, design(notes.toString()), notes.toString());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			apt-get install -y nginx                                   | other-commands
			cat > /etc/motd <<EOF~Welcome~EOF                          | other-commands
			pcs constraint location web avoids a; cat <<EOF~Done~EOF   | lines
			'cat <<EOF | ssh a sh~crm_attribute -n a -v b~EOF'         | lines
			cat > /root/undo.sh <<EOF~pcs resource delete web~EOF      | lines
			: <<OFF~pcs resource delete web~OFF                        | other-commands
			if true; then~A=a~else~A=b~fi~pcs property set x=$A        | lines
			pcs resource frobnicate web                                | lines
			cat > /etc/drbd.d/r1.res <<EOF~resource $UNKNOWN { }~EOF   | lines
			cat >> /etc/drbd.d/r1.res <<EOF~resource r1 {              | lines
			""")
	void aLineThatGaveNoFactIsRecorded(String lines, String word) {
		String design = design("#!/bin/sh\n" + String.join("\n", parts(new Random(1))) + "\n"
				+ lines.replace('~', '\n') + "\n");
		assertHas(design.lines().filter(line -> line.contains("not-imported")).findFirst().orElse(design), word);
		assertHas(design, "colocation web with vip");
	}
}

package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.bundle.ReadFiles;
import org.clusterwright.core.bundle.export.CollectedFolder;
import org.clusterwright.core.bundle.packing.CollectedItems;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.WindowsDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Links in a collected folder. In the tables, U is the path of a unit that the design needs, and @ the test's root. */
@StartsPrograms
class FolderLinksTest {
	private static final String UNIT = "supplied/etc/systemd/system/till.service";
	private static final String TEXT = OfflineSite.changed("debian12", "service s { start systemd till }");
	private static final Design DESIGN = SimulatedCluster.design(TEXT);

	@TempDir
	Path root;

	@BeforeEach
	void makeFiles() throws IOException {
		root = root.toRealPath();
		Files.writeString(root.resolve("old.cluster"), OfflineSite.DESIGN.formatted("debian12"));
		Files.writeString(root.resolve("new.cluster"), TEXT);
		shell("""
				chmod 755 .; mkdir -p kit/supplied/etc/systemd/system open home/sub unlisted
				printf 'clusterwright-collected\\t1\\nstack\\tdebian12\\n' > kit/COLLECTED
				for file in kit/mine open/file open/key open/team home/sub/file unlisted/file; do
					echo $file > $file
				done
				chmod 600 kit/mine open/key; chmod 640 open/team; chmod 750 home; chmod 711 unlisted
				""");
	}

	private String expand(String text) {
		return text.replaceAll("\\bU\\b", UNIT).replace("@", root.toString());
	}

	private void shell(String script) {
		Tool.run(root, "sh", "-ec", "umask 022; " + expand(script)).assertOk();
	}

	private static CollectedItems read(Path folder) throws IOException {
		return CollectedFolder.read(folder, DESIGN.cluster().stack(),
				PackingList.of(DESIGN.cluster(), DESIGN.plan()));
	}

	private CollectedItems read() throws IOException {
		return read(root.resolve("kit"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			ln -s @/open/key U                         | U leads to @/open/key       | may read @/open/key
			ln -s ../../../../../open/team U           | U leads to @/open/team      | may read @/open/team
			ln -s @/home/sub/file U                    | U leads to @/home/sub/file  | may enter @/home.
			ln -s ../open/key a; ln -s @/kit/a U       | U leads to @/open/key       | may read @/open/key
			ln -s @/open U                             | U leads to @/open,          | may read @/open/key
			ln -s @/unlisted U                         | U leads to @/unlisted,      | may read @/unlisted
			mv supplied ../home; ln -s ../home/supplied .; touch U | supplied leads to @/home/supplied | may enter
			mkdir U; ln -s @/open/key U/x              | U/x leads to @/open/key     | may read
			ln -sf @/open/key COLLECTED                | COLLECTED leads to @/open/key | may read
			ln -s @/open/key a.deb                     | a.deb leads to @/open/key   | may read
			ln -s @/open/key a; printf 'file\\t0\\ta' >> COLLECTED | a leads to @/open/key | may read
			ln -s gone a.deb                           | a.deb leads to gone         | not a regular file
			mkdir U; ln -s .. U/up                     | U/up leads to @/kit/supplied | contains it
			""")
	void refused(String script, String link, String reason) {
		shell("cd kit; " + script);
		String message = assertThrows(IOException.class, this::read).getMessage();
		assertTrue(message.startsWith(expand("the link @/kit/" + link)) && message.contains(expand(reason)), message);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			ln -s ../../../../mine U               | kit/mine      |
			ln -s @/kit/mine U                     | kit/mine      |
			mv supplied in; ln -s in supplied; ln -s @/kit/mine U | kit/mine |
			ln -s @/open/file U                    | open/file     | U leads to @/open/file, outside the folder
			ln -s @/unlisted/file a; ln -s @/kit/a U | unlisted/file | U leads to @/unlisted/file, outside the folder
			mkfifo ../pipe; ln -s @/pipe U         |               | U leads to @/pipe, outside the folder
			ln -s @/gone U                         |               | U leads to @/gone, where there is no file
			ln -s till.service U                   |               | U leads to till.service, where there is no file
			""")
	void followedOrLeftOut(String script, String file, String warning) throws IOException {
		shell("cd kit; " + script);
		CollectedItems collected = read();
		assertEquals(Optional.ofNullable(file).map(root::resolve), Optional.ofNullable(collected.files().get(UNIT)));
		assertEquals(warning == null ? List.of() : List.of(expand("the link @/kit/" + warning)), collected.links());
	}

	@Test
	void aPrivateFolderMayItselfBeReachedByALink() throws IOException {
		shell("cp kit/mine kit/U; mv kit home; ln -s home/kit kit");
		assertEquals(List.of(), read().links());
		assertEquals(2, read().entries(new ReadFiles()).size());
	}

	@Test
	void aLinkThatAppearsLaterIsNotFollowed() throws IOException {
		shell("touch kit/U");
		CollectedItems collected = read();
		shell("ln -sf @/open/key kit/U");
		String message = assertThrows(IOException.class, () -> collected.entries(new ReadFiles())).getMessage();
		assertTrue(message.contains(expand("a link to @/open/key")), message);
	}

	@Test
	void onWindowsNoLinkMayLeave() throws IOException {
		try (WindowsDisk disk = new WindowsDisk()) {
			Path kit = disk.path("kit");
			Path unit = kit.resolve(UNIT);
			Files.createDirectories(unit.getParent());
			Files.createSymbolicLink(unit, Files.createFile(kit.resolve("mine")));
			assertEquals(Map.of(UNIT, kit.resolve("mine")), read(kit).files());
			Files.delete(unit);
			Files.createSymbolicLink(unit, Files.createFile(disk.path("outside")));
			String message = assertThrows(IOException.class, () -> read(kit)).getMessage();
			assertTrue(message.contains("leads to " + disk.path("outside")), message);
		}
	}

	private Cli cli(String words) {
		return Cli.run(expand(words).split(" "));
	}

	@Test
	void everyCommandNamesOrRefusesIt() throws IOException {
		List<String> commands = List.of("export @/new.cluster --packages @/kit --node n1 -o @/out",
				"export @/new.cluster --since @/old.cluster --packages @/kit --node n1 -o @/out --json",
				"collect @/new.cluster --list -o @/kit");
		shell("ln -s @/open/key kit/U");
		for (String command : commands) {
			cli(command).assertExit(2).assertSays(expand("U leads to @/open/key"));
		}
		assertFalse(Files.exists(root.resolve("out")));

		shell("chmod 644 open/key");
		for (String command : commands) {
			cli(command).assertExit(0).assertSays(expand("U leads to @/open/key"));
		}
		Draft.Inputs inputs = new Draft.Inputs(DESIGN, Optional.of(DESIGN), OfflineState.of(DESIGN, DESIGN),
				SecretSource.NONE, true, false).with(Optional.of(read()), Optional.empty());
		assertEquals(List.of(expand("The link @/kit/U leads to @/open/key, outside the folder.")),
				ChangePlanner.plan(inputs, Optional.empty()).plan().warnings());
	}

	/** The design has nothing new to fetch, so the script only tidies up. */
	@Test
	void collectChangesNothingThroughALink() throws IOException {
		String collect = "collect @/new.cluster --since @/new.cluster -o @/kit";
		shell("mkdir open/etc; ln -s @/open kit/.collecting");
		cli(collect).assertExit(2).assertSays(expand(".collecting leads to @/open"));
		shell("""
				rm kit/.collecting; mkdir kit/.collecting; ln -s @/open/key kit/.collecting/kept
				ln -s ../open kit/x; printf 'file\\t0\\t%s\\n' x/file mine >> kit/COLLECTED
				""");
		cli(collect).assertExit(0).assertSays(expand("Keeping x/file, which a link puts in @/open"));
		shell("[ -d open/etc ]; [ -s open/key ]; [ -s open/file ]; [ ! -e kit/mine ]");
		shell("ln -sf @/open/key kit/COLLECTED");
		cli(collect).assertExit(2).assertSays("COLLECTED is a link");
	}
}

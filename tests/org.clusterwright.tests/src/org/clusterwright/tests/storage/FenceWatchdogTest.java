package org.clusterwright.tests.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.formats.san.ReservationFiles;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nodes' watchdog, with a clock that the test sets and stand-ins for the programs that it asks. */
@StartsPrograms
class FenceWatchdogTest {
	/** Each word is a second: the keys on the disk or "silent", then the members, then "agent" if that runs. */
	private static final String DRIVER = """
			import os, sys, types, program
			clock = [100.0]
			program.time = types.SimpleNamespace(monotonic=lambda: clock[0])
			program.os.kill = lambda *_: print("kill at", second)
			program.print = lambda *_, **__: None
			watchdog = program.Watchdog(20)
			for second, word in enumerate(sys.argv[1:]):
			    if word == "hang":
			        clock[0] += 30
			        continue
			    keys, members, agent = (word + "/").split("/")[:3]
			    for name, text in ("keys", keys), ("members", members), ("proc/1/comm", agent and "fence_scsi"):
			        with open(name, "w") as file:
			            print(text.replace(",", " "), file=file)
			    could_fence = os.path.exists("run/cluster.key")
			    if watchdog.look():
			        print("reset at", second)
			        break
			    if could_fence != os.path.exists("run/cluster.key"):
			        print("restrain at" if could_fence else "free at", second)
			    for done in "register", "reserve", "hold", "admit":
			        if os.path.exists(done):
			            os.remove(done)
			            print(done, "at", second)
			    clock[0] += 1
			with program.suppress(ChildProcessError):
			    os.wait()
			""";
	private static final String SG_PERSIST = """
			#!/bin/sh
			case "$*" in
			*--clear*) : > keys; exit 0 ;;
			*'--register-ignore --param-sark=1 '*) : > register; exit 0 ;;
			*'--reserve --prout-type=5 --param-rk=1 '*) : > reserve; echo '  Key=0x1' > reservation; exit 0 ;;
			*--read-reservation*) cat reservation; exit 0 ;;
			esac
			read -r keys < keys
			case "$*" in *zero) [ ! -e other-keys ] || read -r keys < other-keys ;; esac
			[ "$keys" != silent ] || exit 99
			echo "  PR generation=0x4, registered reservation keys follow:"
			for key in $keys; do echo "    0x$key"; done
			""";

	/** The second node has two links, and has left unless it is among the members. */
	private static final String CMAPCTL = """
			#!/bin/sh
			grep -q b members && status=joined || status=left
			cat <<END
			runtime.members.1.ip (str) = r(0) ip(127.0.0.3) r(1) ip(fd00::3)\s
			runtime.members.1.status (str) = joined
			runtime.members.2.config_version (u64) = 0
			runtime.members.2.ip (str) = r(0) ip(127.0.0.2) r(1) ip(fd00::2)\s
			runtime.members.2.join_count (u32) = 1
			runtime.members.2.status (str) = $status
			END
			""";
	private static final String DATAGRAMS = """
			import fcntl, socket, struct, time, program
			program.HOLD_SECONDS = 1
			own = socket.socket(type=socket.SOCK_DGRAM)
			SET_FLAGS, UP = 0x8914, 1
			fcntl.ioctl(own, SET_FLAGS, struct.pack("16sH22x", b"lo", UP))
			own.bind(("127.0.0.1", 5405))
			own.settimeout(2)
			def send(what, address):
			    with socket.socket(type=socket.SOCK_DGRAM) as other:
			        other.bind((address, 0))
			        other.sendto(b"token", own.getsockname())
			    try:
			        own.recv(9)
			        print(what, "passes")
			    except TimeoutError:
			        print(what, "is dropped")
			program.hold_off(program.absent_addresses())
			send("a member", "127.0.0.3")
			time.sleep(1.5)
			send("the woken node", "127.0.0.2")
			send("later it", "127.0.0.2")
			program.hold_off(program.absent_addresses())
			own.sendto(b"ping", ("127.0.0.2", 5405))
			send("the rebooted node", "127.0.0.2")
			""";

	@TempDir
	Path folder;

	private void write(String name, String text) throws IOException {
		Files.createDirectories(folder.resolve(name).getParent());
		assertTrue(Files.writeString(folder.resolve(name), text).toFile().setExecutable(true));
	}

	@BeforeEach
	void makeNode() throws IOException {
		write("program.py", DataLines.text(ReservationFiles.class, "reservations.py")
				.replaceAll("Path\\(\"/(run|proc|sys)", "Path(\"" + folder + "/$1"));
		write("run/cluster/mpath.devices", "/dev/null\t1\n");
		write("proc/1/comm", "");
		write("reservation", "");
		fenceDisks("fence_mpath", "/dev/zero,/dev/null");
		write("bin/sg_persist", SG_PERSIST);
		write("bin/corosync-cmapctl", "#!/bin/sh\n");
		write("bin/crm_node", "#!/bin/sh\nread -r members < members\necho \"$members\"\n");
	}

	private void fenceDisks(String agent, String devices) throws IOException {
		write("bin/cibadmin", """
				#!/bin/sh
				echo '<resources><primitive id="keys" type="%s"><instance_attributes>
				<nvpair name="devices" value="%s"/></instance_attributes></primitive></resources>'
				""".formatted(agent, devices));
	}

	private String watch(String seconds) {
		List<String> words = new ArrayList<>(List.of("-c", DRIVER));
		for (String word : seconds.split(" +")) {
			String[] repeated = (word + "*1").split("\\*");
			words.addAll(Collections.nCopies(Integer.parseInt(repeated[1]), repeated[0]));
		}
		return python(words).replace("\n", ", ");
	}

	private String python(List<String> words) {
		return run(Stream.concat(Stream.of("python3", "-B"), words.stream()).toList());
	}

	private String run(List<String> command) {
		return Tool.run(folder, Map.of("PATH", folder.resolve("bin") + ":" + System.getenv("PATH")), "",
				command.toArray(String[]::new)).assertOk().output().strip();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			fenced                     | 1,2/a,b     2/a,b*3                 | reset at 2
			not yet unfenced           | 2/a,b*3     1,2/a,b                 | ''
			fencing the other          | 1,2/a,b     2/a/agent*4    1/a      | ''
			fenced while fencing       | 1,2/a,b     2/a/agent*9             | reset at 6
			its agent starts too late  | 1,2/a,b     2/a     2/a/agent*9     | reset at 2
			it wakes up, and fences    | 1,2/a,b     hang    2/a/agent*9     | reset at 2
			a moment without its key   | 1,2/a,b     2/a,b   1,2/a,b  2/a,b  | ''
			the array is down          | 1,2/a,b     silent/a,b*25           | ''
			cut off from everything    | 1,2/a,b     silent/a*25             | reset at 21
			Pacemaker has ended        | 1,2/a,b     silent/*25              | reset at 21
			alone before the silence   | 1/a         silent/a*25             | ''
			fenced during a silence    | 1,2/a,b     silent/a*3     2/a      | reset at 4
			it forgets during a split  | 1,2/a,b     /a*2                    | reset at 1
			a split during the repair  | 1,2/a,b     /a,b*12        2/a      | register at 11, reset at 13
			""")
	void onlyANodeThatMayBeFencedIsReset(String situation, String seconds, String expected) {
		assertEquals(expected, watch(seconds), situation);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			1,2/a,b  /a,b*5   2/a,b*6    1,2/a,b*25 | register at 11, register at 21, reserve at 21
			1,2/a,b  /a,b*5   2/a,b*16   1,2/a,b*25 | register at 11, register at 21, register at 31, reserve at 31
			1,2/a,b  /a,b*11  1/a,b*2    1/a*20     | register at 11, register at 14, reserve at 14
			""")
	void forgottenKeysAreRegisteredBeforeTheDiskIsReserved(String seconds, String expected) {
		assertEquals(expected, watch(seconds));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			1,2/a,b  1,2/a*2  1/a*12  1,2/a,b*10 | hold at 3, admit at 20
			1,2/a,b  1/a,b*2  1/a*3              | hold at 3
			1,2/a,b  1/a      1,2/a,b  1/a       | hold at 1, hold at 3
			1,2/a,b  1,2/a*25                    | ''
			1,2/a,b  1/a,b*3  1,2/a,b            | ''
			""")
	void onlyAnAbsentNodeWhoseKeyIsGoneIsHeldOff(String seconds, String expected) throws IOException {
		recordHolds();
		assertEquals(expected, watch(seconds));
	}

	private void recordHolds() throws IOException {
		write("bin/corosync-cmapctl", CMAPCTL);
		write("bin/nft", "#!/bin/sh\ncase $1 in delete*) : > admit ;; *) echo \"$2\" | tee hold ;; esac\n");
	}

	@Test
	void severalDisksHoldOffANodeOnlyOnce() throws IOException {
		recordHolds();
		write("run/cluster/mpath.devices", "/dev/null\t1\n/dev/zero\t1\n");
		assertEquals("hold at 2", watch("1,2/a,b*2 1/a*6"));
		write("other-keys", "1\n");
		assertEquals("", watch("1,2/a*8"));
	}

	@Test
	void aRepairDoesNotUndoAFencing() throws IOException {
		// The other node fences this one while it asks for the devices.
		write("bin/cibadmin",
				Files.readString(folder.resolve("bin/cibadmin")) + "grep -q b members || echo 2 > keys\n");
		assertEquals("register at 11", watch("1,2/a,b /a,b*11 1,2/a,b 1,2/a"));
	}

	@Test
	void theRealFirewallHoldsOffAWokenNodeButNotARebootedOne() throws IOException {
		Path unpacked = Designs.root().resolve(".build/oracles/usr");
		Tool.file(unpacked.resolve("sbin/nft"));
		assumeTrue(Tool.run(folder, "unshare", "--net", "true").exit() == 0, "needs a network namespace");
		write("members", "a\n");
		write("bin/corosync-cmapctl", CMAPCTL);
		write("bin/nft", "#!/bin/sh\nLD_LIBRARY_PATH='%s' exec '%s' \"$@\"\n"
				.formatted(unpacked.resolve("lib/x86_64-linux-gnu"), unpacked.resolve("sbin/nft")));
		String notice = "<5>If 127.0.0.2 or fd00::2 wakes up, it is kept out for 1 s.";
		assertEquals(List.of(notice, "a member passes", "the woken node is dropped", "later it passes", notice,
				"the rebooted node passes"), run(List.of("unshare", "--net", "python3", "-B", "-c", DATAGRAMS)).lines()
						.toList());
	}

	@Test
	void aNodeThatHasMissedTheRepairDoesNotRegister() throws IOException {
		write("reservation", "  Key=0x2\n");
		assertEquals("reset at 11", watch("1,2/a,b /a,b 2/a,b*25"));
	}

	@Test
	void aPathThatTakesNoKeyHoldsUpTheReservation() throws IOException {
		write("bin/sg_persist", SG_PERSIST.replace(": > register; exit 0", "exit 99"));
		assertEquals("", watch("1,2/a,b /a,b*11 1,2/a,b*25"));
	}

	@ParameterizedTest
	@CsvSource({ "fence_mpath, /dev/null2", "fence_sbd, /dev/null" })
	void aReleasedDiskIsLeftAlone(String agent, String devices) throws IOException {
		fenceDisks(agent, devices);
		assertEquals("", watch("1,2/a,b /a,b*25 /a"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			1,2/a,b  silent/a/agent    silent/a  1,2/a     | kill at 1, restrain at 1, free at 3
			1,2/a,b  silent/a          silent/a  2/a/agent | restrain at 1, reset at 3
			1,2/a,b  silent/a,b/agent  1,2/a,b             | ''
			""")
	void fenceScsiMustWaitUntilItsNodeHasSeenItsKey(String seconds, String expected) throws IOException {
		write("run/cluster/mpath.devices", "");
		write("run/cluster.key", "00000001\n");
		write("run/cluster.dev", "/dev/null\n");
		write("bin/crm_resource", "#!/bin/sh\necho \"$*\" > refreshed\n");
		assertEquals(expected, watch(seconds));
		assertEquals(expected.contains("free"), Files.exists(folder.resolve("refreshed")));
	}

	@ParameterizedTest
	@CsvSource({ "1 2, /dev/null, ''", "7 8, /dev/null, 7 8", "1 2, /dev/null --keep /dev/null, 1 2" })
	void onlyTheClustersOwnReservationIsReleased(String keys, String disks, String left) throws IOException {
		write("keys", keys + "\n");
		python(List.of(("program.py release " + disks).split(" ")));
		assertEquals(left, Files.readString(folder.resolve("keys")).strip());
	}
}

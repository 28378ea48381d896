package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.clusterwright.apply.guard.DrbdOutlivesCrash;
import org.clusterwright.apply.guard.LoginsRemain;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts that answer the guards of a crash. They only read. */
@StartsPrograms
class CrashQuestionsTest {
	private static final String ASK = "ask() { shift; \"$@\"; }\nlimited() { \"$@\"; }\n";
	private static final String IP = """
			ip() {
				case $* in
				"-o addr show") echo '2: br0    inet 10.0.0.1/24 brd 10.0.0.255 scope global br0'
					echo '2: br0    inet6 fe80::1/64 scope link' ;;
				"route get 10.9.0.7") echo '10.9.0.7 via 10.0.0.2 dev br0 src 10.0.0.1 uid 0' ;;
				"neigh show to 10.0.0.7") echo '10.0.0.7 dev br0 lladdr 52:54:00:aa:bb:cc REACHABLE' ;;
				"-o link show") echo '5: vnet0: <UP> mtu 1500    link/ether fe:54:00:aa:bb:cc brd ff:ff:ff:ff:ff:ff' ;;
				esac
			}
			""";

	@TempDir
	private Path directory;

	/** As below sudo, only a process further up has the variable. */
	private String loginPath(String client, String namespace) throws IOException {
		Files.writeString(directory.resolve("script"), ASK + IP + "readlink() { echo '" + namespace + "'; }\n"
				+ LoginsRemain.QUESTION);
		return Tool.run(directory, Map.of("SSH_CONNECTION", client + " 40000 10.0.0.1 22"), "", "sh", "-c",
				"env -u SSH_CONNECTION sh script; :").output();
	}

	@Test
	void aLoginIsTracedThroughSudo() throws IOException {
		String own = "server 10.0.0.1\nport 22\naddress 10.0.0.1\naddress fe80::1\n";
		assertEquals("client 10.9.0.7\n" + own + "router 10.0.0.2\n", loginPath("10.9.0.7", "pid:[4026531836]"));
		assertEquals("client 10.0.0.7\n" + own + "guest yes\n", loginPath("10.0.0.7", ""));
		assertEquals("client fe80::7\n" + own + "container yes\n", loginPath("fe80::7%br0", "pid:[4026532201]"));
	}

	@Test
	void drbdsSettingsComeWithoutItsSecret() throws IOException {
		for (String version : new String[] { "version: 8.4.11", "version: 9.2.0" }) {
			assertEquals(version.contains("8.4") ? version + "\n" : "protocol A;\n", Tool.run(directory, Map.of(), "",
					"sh", "-c", ASK + "show_file() { echo " + version + "; }\n"
							+ "drbdsetup() { echo 'protocol A;'; echo 'shared-secret x;'; }\n"
							+ DrbdOutlivesCrash.QUESTION).output());
		}
	}
}

package org.clusterwright.tests.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.clusterwright.status.logs.LogSecrets;
import org.junit.jupiter.api.Test;

class LogSecretsTest {
	@Test
	void noSecretLeavesWithALog() {
		for (String line : List.of(
				"agent \"fence_ipmilan\" ipaddr=10.20.1.2 login=root passwd=S3cr3t",
				"COMMAND=/usr/sbin/fence_apc -a 10.20.2.2 -l apc -p S3cr3t -n 1 -o off",
				"ipmitool -I lanplus -H 10.20.1.1 -U root -P S3cr3t chassis power status",
				"<nvpair id=\"a\" name=\"passwd\" value=\"S3cr3t\"/>",
				"<nvpair value=\"S3cr3t\" name=\"passwd\"/>",
				"+  /cib/configuration/resources/primitive[@id='f']/instance_attributes[@id='f-i']/nvpair[@id='f-i-password']:  @value=S3cr3t",
				"COMMAND=/usr/sbin/crm_resource -r f --set-parameter password --parameter-value S3cr3t",
				"pcs cluster auth an-node02 -u hacluster -p S3cr3t",
				"ALTER USER app IDENTIFIED BY 'S3cr3t'",
				"mysql -uroot -pS3cr3t db",
				"a.conf:2: Invalid environment assignment, ignoring: S3cr3t",
				"iSCSITarget(target)[13664]: INFO: Parameter password is now 'S3cr3t'.",
				"iSCSITarget(target)[13664]: INFO: Parameter mutual_password is now 'it's S3cr3t'.",
				"{\"password\": \"S3cr3t\", \"token\":\"S3cr3t\"}",
				"AWS_SECRET_ACCESS_KEY=S3cr3t IPMI_PASSWORD=S3cr3t",
				"echo S3cr3t | passwd --stdin root",
				"COMMAND=/usr/sbin/cibsecret set bmc pin S3cr3t",
				"COMMAND=/usr/sbin/crm resource param bmc set passwd a,S3cr3t",
				"fence_pve: login with password S3cr3t failed",
				"> Cookie: PVEAuthCookie=PVE:root@pam:5F::S3cr3t", "< Set-Cookie: id=1; other=S3cr3t",
				"{\"ticket\":\"S3cr3t\"}", "X-Auth-Token: S3cr3t", "vmware-api-session-id: S3cr3t",
				"GET /?JSESSIONID=S3cr3t", "Authorization: Digest response=S3cr3t",
				"Authorization: Bearer S3cr3t",
				"hash root:$6$saltsalt$S3cr3tS3cr3tS3cr3t:19000:0",
				"curl http://admin:S3cr3t@10.0.0.1/api")) {
			assertFalse(new LogSecrets().hide(line).contains("S3cr3t"), line);
		}
	}

	@Test
	void aPlainWordAfterAPasswordsNameIsHidden() {
		for (String line : List.of("fence_pve: login with password hunter failed", "tried the Password Hunter.",
				"bad passphrase HUNTER, giving up", "db_passwd hunter-two", "requirepass hunter")) {
			assertFalse(new LogSecrets().hide(line).matches("(?i).*hunter.*"), line);
		}
	}

	@Test
	void theSentencesOfDaemonsStay() {
		for (String line : List.of("sshd[1]: Failed password for invalid user a from 10.20.0.2 port 40022 ssh2",
				"sudo[2]: ann : 3 incorrect password attempts ; TTY=pts/0", "sudo[2]: ann : a password is required",
				"unix_chkpwd[3]: password check failed for user (ann)",
				"FATAL:  password authentication failed for user \"app\"", "DETAIL:  Password does not match",
				"fe_sendauth: no password supplied", "Access denied for user 'app'@'db' (using password: YES)",
				"Started Forward Password Requests to Wall Directory Watch.", "AH01617: Password Mismatch")) {
			assertEquals(line, new LogSecrets().hide(line));
		}
	}

	@Test
	void whatIsNoSecretStays() {
		for (String line : List.of("sshd[1]: Accepted password for root from 10.20.0.2 port 40022 ssh2", "[TOTEM ] Token Timeout (10000 ms) retransmit timeout (2380 ms)", "token: 10000",
				"pam_unix(sshd:session): session opened for user root", "COMMAND=/usr/bin/passwd hacluster",
				"passwd[7]: password changed for hacluster", "ticket=site-a granted",
				"fenced[1]: fence an-node02 dev 0.0 agent fence_ipmilan result: error from agent")) {
			assertEquals(line, new LogSecrets().hide(line));
		}
	}
}

package io.nemcon.seata.service;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** A transfer takes 2 from an account of the first service, and gives 1 to an account of each of the other two. */
@RestController
public class Transfers {

    /** The message of the failure that a request can ask for. */
    public static final String REQUESTED_FAILURE = "the third service fails on request";

    private final GlobalTransaction transaction;
    private final Accounts accounts;
    private final RestClient second;
    private final RestClient third;

    Transfers(
            GlobalTransaction transaction,
            Accounts accounts,
            RestClient.Builder clients,
            @Value("${bank.second}") String secondUrl,
            @Value("${bank.third}") String thirdUrl) {
        this.transaction = transaction;
        this.accounts = accounts;
        this.second = clients.baseUrl(secondUrl).build();
        this.third = clients.baseUrl(thirdUrl).build();
    }

    /** Runs in the first service. */
    @PostMapping("/transfer")
    void transfer(@RequestParam boolean fail) {
        transaction.run(() -> {
            accounts.addToRandomAccount(-2);
            callCredit(second, false);
            callCredit(third, fail);
        });
    }

    /** Runs in the other two. It fails after its local transaction, so that only a coordinator can undo the change. */
    @PostMapping("/credit")
    void credit(@RequestParam boolean fail) {
        accounts.addToRandomAccount(1);
        if (fail) {
            throw new IllegalStateException(REQUESTED_FAILURE);
        }
    }

    /** Runs in the first service, and writes a row there without changing its balance. The other two only read. */
    @PostMapping("/review")
    void review() {
        transaction.run(() -> {
            accounts.addToRandomAccount(0);
            second.get().uri("/balance").retrieve().body(String.class);
            third.get().uri("/balance").retrieve().body(String.class);
        });
    }

    @GetMapping("/balance")
    String balance() {
        return accounts.readRandomAccount();
    }

    private static void callCredit(RestClient service, boolean fail) {
        service.post().uri("/credit?fail={fail}", fail).retrieve().toBodilessEntity();
    }
}

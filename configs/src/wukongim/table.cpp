#include "configs/src/wukongim/table.hpp"

#include "configs/src/wukongim/values.hpp"

namespace jindou::configs::wk {

namespace {

std::string level_of_mode(const std::string& x) {
  return x == "debug" ? x : "info";
}

std::string level_of_number(const std::string& x) {
  auto n = number_of(x).value_or(2);
  if (n <= 2)
    return n == 2 ? "info" : "debug";
  return n == 3 ? "warn" : "error";
}

constexpr counterpart all_counterparts[]{
  {"rootDir", type::string},
  {"dataDir", type::string},
  {"cluster.nodeId", type::number, "node.id", "1001"},
  {"cluster.initNodes", type::list, "cluster.members"},
  {"cluster.addr", type::string, "cluster.listen-addr", "", listen_address},
  {"cluster.seed", type::string},
  {"addr", type::string, "gateway.tcp-addr", "0.0.0.0:5100", listen_address},
  {"wsAddr", type::string, "gateway.ws-addr", "0.0.0.0:5200", listen_address},
  {"wssAddr", type::string, "gateway.wss-addr", "", listen_address},
  {"wssConfig.certFile", type::string, "gateway.tls-cert-file"},
  {"wssConfig.keyFile", type::string, "gateway.tls-key-file"},
  {"disableJSONRPC", type::boolean, "gateway.disable-json-rpc"},
  {"connIdleTime", type::duration, "gateway.conn-idle-time"},
  {"external.ip", type::string, "gateway.external-ip"},
  {"external.tcpAddr", type::string, "gateway.external-tcp-addr"},
  {"external.wsAddr", type::string, "gateway.external-ws-addr"},
  {"external.wssAddr", type::string, "gateway.external-wss-addr"},
  {"intranet.tcpAddr", type::string, "gateway.intranet-tcp-addr"},
  {"httpAddr", type::string, "http.addr", "0.0.0.0:5001", listen_address},
  {"managerToken", type::string, "http.manager-token"},
  {"managerUID", type::string, "http.manager-uid"},
  {"manager.on", type::boolean},
  {"manager.addr", type::string, "monitor.addr", "0.0.0.0:5300",
   listen_address},
  {"tokenAuthOn", type::boolean, "auth.token-auth-on", "false"},
  {"stress", type::boolean},
  {"disableEncryption", type::boolean, "auth.disable-encryption"},
  {"whitelistOffOfPerson", type::boolean, "auth.whitelist-off-of-person"},
  {"customerService.visitorsOn", type::boolean, "auth.visitors-on"},
  {"customerService.visitorsSuffix", type::string, "auth.visitors-suffix"},
  {"channel.subscriberCompressOfCount", type::number,
   "channel.subscriber-compress-of-count"},
  {"conversation.userMaxCount", type::number, "conversation.user-max-count"},
  {"messageRetry.interval", type::duration, "message-retry.interval"},
  {"messageRetry.scanInterval", type::duration, "message-retry.scan-interval"},
  {"messageRetry.maxCount", type::number, "message-retry.max-count"},
  {"webhook.httpAddr", type::string, "webhook.http-addr"},
  {"webhook.grpcAddr", type::string, "webhook.grpc-addr"},
  {"agent.webhook.httpAddr", type::string, "webhook.agent-http-addr"},
  {"webhook.focusEvents", type::list, "webhook.focus-events"},
  {"webhook.msgNotifyEventPushInterval", type::duration,
   "webhook.msg-notify-event-push-interval"},
  {"webhook.msgNotifyEventCountPerPush", type::number,
   "webhook.msg-notify-event-count-per-push"},
  {"datasource.addr", type::string, "datasource.addr"},
  {"mode", type::string, "log.level", "", level_of_mode},
  {"logger.level", type::number, "log.level", "", level_of_number},
  {"logger.dir", type::string, "log.file", "", log_file_in},
  {"demo.on", type::boolean, "demo.on", "true"},
};

constexpr remark_row all_remarks[]{
  {"external.autogetexternalip",
   "jindou does not look up its public address. Set external.ip"},
  {"cluster.serveraddr cluster.apiurl",
   "the nodes of a cluster use only the addresses in cluster.initNodes"},
  {"cluster.role cluster.slot* cluster.channel*",
   "every node of a cluster stores all data"},
  {"plugin.*", "jindou has no plugins, and search is built in"},
  {"channel.onlinecmdchannelid", "this channel id is always systemcmdonline"},
  {"webhook.msgnotifyeventretrymaxcount",
   "msg.notify is retried until the back end accepts it or a later message. "
   "See webhook.refusals-max"},
  {"auth.* jwt.* external.manageraddr external.apiurl",
   "the web console has no users. Log in with look.secret or operate.secret, "
   "and list its host names in JINDOU_CONSOLE_HOSTS"},
  {"demo.addr", "the demo page is at /demo on the API port"},
  {"conversation.on conversation.cacheexpire conversation.sync* "
   "conversation.bytespersave conversation.savepoolsize conversation.worker*",
   "jindou always stores conversations together with their messages"},
  {"disablecmdmessagesync", "command messages can always be fetched"},
  {"datasource.channelinfoon channel.createifnoexist",
   "v2.2.5 does not use this setting either"},
  {"logger.linenum logger.trace* logger.loki.* trace.*",
   "see log.format and /metrics"},
  {"oldv1api migratestartstep", "migrate the data of v1 to v2 first"},
  {"ginmode pprofon deadlockcheck violent unittest tag.* db.* eventpoolsize "
   "timingwheel* handlepoolsize deliver* gopool.* reactor.* corereactor.* "
   "streamcache.* tmpchannel.* channel.cachecount usermsgqueuemaxsize "
   "messageretry.workercount agent.webhook.maxpushcount cluster.reqtimeout "
   "cluster.tickinterval cluster.pongmaxtick cluster.electionintervaltick "
   "cluster.heartbeatintervaltick",
   "jindou does not need it"},
};

} // namespace

std::span<const counterpart> counterparts() {
  return all_counterparts;
}

std::string_view remark_on(std::string_view key) {
  return find_remark(all_remarks, key);
}

std::string_view find_remark(std::span<const remark_row> rows,
                             std::string_view key) {
  for (auto [keys, remark] : rows)
    for (const auto& x : items_of(keys))
      if (x.ends_with('*') ? key.starts_with(x.substr(0, x.size() - 1))
                           : key == x)
        return remark;
  return {};
}

} // namespace jindou::configs::wk

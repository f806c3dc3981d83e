#include "actors/chat/push/service/providers/http2_client.hpp"

#include <utility>

namespace jindou::actors::device_push::providers {

http2_client::http2_client(const event_loop& loop) : runner_(loop) {
  // Without a limit, libcurl opens a connection for each request that finds no
  // free stream. APNs allows one stream until it has seen a valid token.
  // Afterwards it allows up to 1,000, and libcurl would use only 100.
  runner_.limit_host_connections(2, 512);
}

http2_client::~http2_client() {
  for (const auto& x : running_)
    runner_.remove(*x.transfer);
}

void http2_client::reconnect(tls_context_ptr trust) {
  trust_ = std::move(trust);
  connections_.reset(curl_share_init(), curl_share_cleanup);
  curl_share_setopt(connections_.get(), CURLSHOPT_SHARE,
                    CURL_LOCK_DATA_CONNECT);
}

void http2_client::send(outbound::http_request request,
                        outbound::response_fun done) {
  request.multiplexed = true;
  start(running_.insert(running_.end(), {std::move(request), std::move(done)}));
}

void http2_client::start(position x) {
  x->transfer = nullptr;
  x->trust = trust_;
  x->connections = connections_;
  x->transfer
    = std::make_unique<outbound::transfer>(x->request, host_, trust_.get());
  if (curl_easy_setopt(x->transfer->handle(), CURLOPT_SHARE, connections_.get())
        != CURLE_OK
      || !runner_.add(*x->transfer,
                      [this, x](CURLcode code) { finish(x, code); }))
    finish(x, CURLE_FAILED_INIT);
}

void http2_client::finish(position x, CURLcode code) {
  auto res = x->transfer->finish(code);
  runner_.remove(*x->transfer);
  // libcurl would keep a connection on which nothing arrives any more.
  if (res.timed_out && x->connections == connections_)
    reconnect(trust_);
  // libcurl 7.88 resets each finished stream, and some servers close the
  // connection after 1,000 resets. The collapse id hides a duplicate.
  if (res.status == 0 && !res.timed_out && x->transfer->connected()
      && !std::exchange(x->repeated, true))
    return start(x);
  const auto done = std::move(x->done);
  running_.erase(x);
  done(std::move(res));
}

} // namespace jindou::actors::device_push::providers

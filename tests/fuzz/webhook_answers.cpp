#include "actors/http/webhooks/client/response_reader.hpp"
#include "actors/http/webhooks/client/url.hpp"
#include "actors/http/webhooks/verdicts.hpp"
#include "tests/fuzz/target.hpp"

// Fuzzes the parser of webhook responses, with the input split into pieces of
// several sizes, and the parser of webhook URLs.

namespace jindou::fuzz {

namespace {

namespace webhooks = actors::webhooks;

void read_in_pieces(std::string_view text, std::size_t piece, bool head_only) {
  webhooks::response_reader reader{head_only};
  auto ended = false;
  for (std::size_t at = 0; at < text.size() && !ended; at += piece)
    ended = reader.take(text.substr(at, piece));
  require(ended || !reader.keeps_alive());
  auto x = reader.finish();
  require((x.status == 0) != x.failure.empty());
  require(x.body.size() <= (head_only ? 0 : text.size()));
  if (auto verdicts = webhooks::read_verdicts(x.body, 2))
    require(verdicts->size() == 2);
}

void run(byte_span input) {
  auto text = as_text(input);
  read_in_pieces(text, text.size(), false);
  read_in_pieces(text, 1 + text.size() % 7, false);
  read_in_pieces(text, 16, true);
  auto to = webhooks::parse_url(text);
  if (!to)
    return;
  auto again = webhooks::parse_url(to->origin() + to->target);
  require(again && again->host == to->host && again->target == to->target);
  require(to->target.find_first_of(" \r\n") == std::string::npos);
}

inputs seeds() {
  return {
    bytes_of("HTTP/1.1 200 OK\r\nContent-Length: 12\r\n\r\n[true,false]"),
    bytes_of(
      "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nTransfer-Encoding"
      ": chunked\r\n\r\n6;a=b\r\n[true,\r\n5\r\ntrue]\r\n0\r\nA: b\r\n\r\n"),
    bytes_of("HTTP/1.0 500 Oh\r\nConnection: close\r\n\r\nsorry"),
    bytes_of("https://me:p%40ss@[::1]:8443/hook?a=b#c")};
}

} // namespace

const target webhook_answers{"webhook_answers", run, seeds};

} // namespace jindou::fuzz

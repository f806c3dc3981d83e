#include "actors/basics/net/address_list.hpp"
#include "configs/src/parsers/address.hpp"
#include "messages/basics/bucket_url.hpp"
#include "tests/fuzz/target.hpp"

// Addresses in the configuration: listeners, trusted proxies and the bucket.

namespace jindou::fuzz {

namespace addresses_target {
namespace {

void run(byte_span input) {
  auto text = as_text(input);
  if (auto x = configs::parse_address(text)) {
    auto again = configs::parse_address(configs::to_string(*x));
    require(again && again->ip == x->ip && again->port == x->port);
  }
  if (auto x = parse_bucket_url(text)) {
    auto again = parse_bucket_url(x->scheme + x->host + x->path);
    require(again && again->host == x->host && again->path == x->path);
  }
  auto list = actors::address_list::parse(text);
  if (!list)
    return require(!list.error().empty());
  for (auto one : {"127.0.0.1", "::1", "::ffff:127.0.0.1", "10.1.2.3"})
    static_cast<void>(list->contains(boost::asio::ip::make_address(one)));
  require(list->contains(boost::asio::ip::make_address("10.1.2.3"))
          == list->contains(boost::asio::ip::make_address("::ffff:10.1.2.3")));
}

inputs seeds() {
  return {
    bytes_of("127.0.0.1:5100"), bytes_of("[::1]:0"),
    bytes_of("::1:5"),          bytes_of("10.0.0.0/8, 192.168.1.5,fd00::/8"),
    bytes_of("0.0.0.0/0"),      bytes_of("::ffff:10.0.0.0/104"),
    bytes_of("10.0.0.1/33"),    bytes_of("https://[::1]:443/b/c/")};
}

} // namespace
} // namespace addresses_target

const target addresses{"addresses", addresses_target::run,
                       addresses_target::seeds};

} // namespace jindou::fuzz

#include "cluster/link/basp/basp_reader.hpp"
#include "tests/fuzz/target.hpp"

#include <caf/binary_serializer.hpp>
#include <caf/io/basp/header.hpp>
#include <caf/message_id.hpp>
#include <caf/node_id.hpp>

// Fuzzes the reader of the cluster port. Each message that reaches CAF must be
// a handshake or a string. The result must not depend on how the bytes are
// split into reads.

namespace jindou::fuzz {

namespace link_stream_target {
namespace {

using caf::io::basp::message_type;
using cluster::link::basp_reader;
using chars = std::vector<char>;

std::vector<chars> payloads_of(std::string_view all, bool dialled,
                               std::size_t step) {
  basp_reader reader{dialled};
  std::vector<chars> res;
  for (std::size_t at = 0; at < all.size(); at += step) {
    auto part = all.substr(at, step);
    while (reader.read(part))
      res.push_back(reader.payload);
    require(part.empty() || !reader.fault().empty());
    require(reader.payload.size() <= basp_reader::payload_bytes_max);
  }
  return res;
}

void run(byte_span input) {
  auto [dialled, rest] = choose(input, 2);
  auto all = payloads_of(as_text(rest), dialled != 0, rest.size());
  require(all == payloads_of(as_text(rest), dialled != 0, 7));
  for (std::size_t i = 2 - dialled; i < all.size(); ++i)
    require(std::string_view{all[i].data(), all[i].size()}.find("@<>+@str")
            == 4);
}

template <class... Ts>
std::string serialized(const Ts&... xs) {
  chars bytes;
  caf::binary_serializer sink{nullptr, bytes};
  require(!sink(xs...));
  return {bytes.begin(), bytes.end()};
}

std::string message_of(message_type type, const std::string& payload) {
  return serialized(caf::io::basp::header{
           type, 1, static_cast<std::uint32_t>(payload.size()),
           caf::make_message_id().integer_value(), 0,
           static_cast<std::uint64_t>(cluster::link::transport_name)})
         + payload;
}

inputs seeds() {
  auto id = serialized(caf::node_id::default_data::class_id) + "a system";
  auto client = message_of(message_type::client_handshake, id);
  auto server = message_of(message_type::server_handshake, id);
  auto direct = [](const std::string& type, std::size_t size) {
    return message_of(message_type::direct_message,
                      std::string(3, '\0')
                        + serialized(type, std::string(size, 'x')));
  };
  auto good = direct("@<>+@str", 5) + direct("@<>+@str", 200);
  require(payloads_of(server + good, true, 1).size() == 3);
  return {chosen(0, as_bytes(client + client + good)),
          chosen(1, as_bytes(server + good)),
          chosen(1, as_bytes(server + direct("@<>+@actor", 40)))};
}

} // namespace
} // namespace link_stream_target

const target link_stream{"link_stream", link_stream_target::run,
                         link_stream_target::seeds};

} // namespace jindou::fuzz

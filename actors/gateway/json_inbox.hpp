#pragma once

#include "actors/gateway/inbox.hpp"
#include "messages/wire/jsonrpc/jsonrpc.hpp"
#include "messages/wire/jsonrpc/v3_forms.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace jindou::actors {

/// A request whose answer must carry its id; 0 numbers all that are neither
/// SEND nor SUB. The id is JSON.
struct open_request {
  std::uint32_t number = 0;
  std::string id;
};

/// The ids of the requests of one connection that have no answer yet; pure,
/// guarded by its session. SENDs and SUBs are bound by the window of the
/// session, all others here.
class open_requests {
public:
  /// CONNECT and PINGs that may be unanswered.
  static constexpr std::size_t others_max = 64;

  /// How many more requests without a number may be open.
  std::size_t others_left() const {
    return others_max - others_.size();
  }

  void add(open_request x);

  /// Takes an id, empty if there is none; 0 takes the oldest without a number.
  std::string take(std::uint32_t number);

  std::size_t size() const {
    return numbered_.size() + others_.size();
  }

private:
  std::map<std::uint32_t, std::string> numbered_;
  std::deque<std::string> others_;
};

/// Cuts requests and notifications out of the texts that one JSON-RPC client
/// sends; pure. Numbers SENDs and SUBs, which have no number of their own
/// there. The bytes wait at the caller, who drops what is `taken`.
class json_inbox {
public:
  /// The first request of a connection.
  struct first_request {
    errc verdict = errc::none; // not none: close the connection
    std::optional<wire::connect_frame> connect;
    std::string id;
    shared_bytes bytes; // what the views point into
    std::size_t taken = 0;
    bool v3_forms = false;
  };

  /// Requests for the user, texts to be answered with an error.
  struct batch {
    /// Its verdict ends the connection behind the events: a text without end,
    /// or `errc::stopping` for a client that says good-bye.
    inbox::batch cut;
    std::vector<open_request> requests;
    std::vector<wire::jsonrpc::refusal> refused;
    std::size_t taken = 0;
    /// What the views of the events point into.
    std::vector<std::shared_ptr<const void>> texts;
  };

  /// Cuts the CONNECT. Neither verdict nor frame: more bytes are needed. The
  /// CONNECT and `offered` decide the forms of the whole connection.
  first_request cut_connect(byte_span input,
                            wire::jsonrpc::v3::offer offered = {});

  /// Cuts up to `limits::frames_per_batch_max` texts with at most `sends_max`
  /// SENDs and SUBs and `others_max` other requests; more of these are refused.
  batch cut(byte_span input, std::size_t sends_max, std::size_t others_max);

private:
  /// Where a batch stops.
  struct bounds {
    std::size_t sends;
    std::size_t others;
  };

  bool cut_one(byte_span input, bounds& left, batch& to);
  void take(wire::jsonrpc::request x, bounds& left, batch& to);
  void take_send(wire::send_frame f, std::string id, batch& to);
  void take_sub(const wire::sub_frame& f, std::string id, batch& to);
  std::uint32_t next_number();

  wire::jsonrpc::scanner scanner_;
  /// A SEND or SUB that was beyond the window. What came behind it waits, too.
  std::optional<wire::jsonrpc::request> held_;
  /// The size of the last request that was parsed, which may be `held_`.
  std::size_t text_bytes_ = 0;
  std::uint32_t last_number_ = 0;
  wire::jsonrpc::forms forms_ = wire::jsonrpc::forms::v2;
};

} // namespace jindou::actors

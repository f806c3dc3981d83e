#pragma once

#include "actors/node_api/node_port.hpp"

#include <gtest/gtest.h>

#include <memory>

namespace jindou::actors {

/// A single node, for a service that must work without the store.
class unused_node final : public node_port {
public:
  unused_node() : node_port(std::make_shared<slot_map>()) {
    // nop
  }

  void ask_applier(look_up_ptr) override {
    ADD_FAILURE() << "the service reads the store";
  }

  void propose(propose_ptr, reply_ptr<applied_list>) override {
    ADD_FAILURE() << "the service writes to the store";
  }
};

} // namespace jindou::actors

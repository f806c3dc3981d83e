#pragma once

// Additional precompiled headers that most tests need.

#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/http.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scheduler/test_coordinator.hpp>
#include <caf/scoped_actor.hpp>
#include <gtest/gtest.h>

#include <random>

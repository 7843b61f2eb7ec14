// The components that the intro does not show. They are one download.

import ActionBar from "../actions/ActionBar.svelte";
import ActionGrid from "../actions/ActionGrid.svelte";
import AllControls from "./AllControls.svelte";
import BottomTabs from "./BottomTabs.svelte";
import ChapterBar from "../account/ChapterBar.svelte";
import Drawer from "../drawers/Drawer.svelte";
import DrawerTabs from "../drawers/DrawerTabs.svelte";
import EventTrack from "../player/EventTrack.svelte";
import Headline from "../headline/Headline.svelte";
import OtherRuns from "../share/OtherRuns.svelte";
import LazyPanel from "../inspector/LazyPanel.svelte";
import LogMatrix from "../log/LogMatrix.svelte";
import MemberStepper from "../actions/MemberStepper.svelte";
import OpenedRun from "../share/OpenedRun.svelte";
import PhoneTime from "../player/PhoneTime.svelte";
import RulesPicker from "../actions/RulesPicker.svelte";
import ShareBox from "../share/ShareBox.svelte";
import StartOverAsk from "../actions/StartOverAsk.svelte";
import StoryStep from "../story/StoryStep.svelte";
import TimeBar from "../player/TimeBar.svelte";
import UnsavedRun from "../player/UnsavedRun.svelte";
import WatchColumn from "./WatchColumn.svelte";

export default {
  ActionBar,
  ActionGrid,
  AllControls,
  BottomTabs,
  ChapterBar,
  Drawer,
  DrawerTabs,
  EventTrack,
  Headline,
  OtherRuns,
  LazyPanel,
  LogMatrix,
  MemberStepper,
  OpenedRun,
  PhoneTime,
  RulesPicker,
  ShareBox,
  StartOverAsk,
  StoryStep,
  TimeBar,
  UnsavedRun,
  WatchColumn,
};
